/** Note 18: a client retries a request. */
import type { Play } from '#kit';
import { matchClientReplies } from '#kit/lab4';
import type { Operation } from '../types.ts';
import { ONE_WAY_LATENCY, definePlay, isNote, isReplySent, startWithLeader } from './define.ts';

const askedTwice = definePlay({
  id: 'asked-twice',
  step: 'A2',
  opening:
    'c1 asks the leader to append v1 to x, which is empty. The leader executes the append, but ' +
    'its reply is lost. After 25 ms, c1 retries.',
  question:
    "An append returns the key's previous value. What result will c1 get, and what is the final " +
    'value of x?',
  choices: ['Found v1; x holds v1.v1', 'Found nothing; x holds v1', 'Found v1; x holds v1'],
  correct: 'Found v1; x holds v1.v1',
  isDecisive: isNote('c1 asks again'),
  focus: {
    from: ({ type }) => type === 'invoke',
    hide: ['send', 'save', 'durable', 'fault'],
    keep: [isReplySent()],
  },
  answer:
    'c1 gets "found v1", the value from its own first attempt, and x ends up as v1.v1. No ' +
    'server failed. The log received the request twice, so the store executed it twice.',
  async run(story) {
    const leader = await startWithLeader(story);
    const append: Operation = { op: 'append', key: 'x', value: story.nextValue() };
    const loss = story.nemesis.drop(matchClientReplies({ to: 'c1' }));
    await story.ask('c1', leader, append, 5 * ONE_WAY_LATENCY);
    loss.lift();
    story.note('c1 asks again.');
    await story.ask('c1', leader, append);
  },
});

export const retries: readonly Play[] = [askedTwice];
