/** Note 19: a shard moves from one group to another. */
import type { Play } from '#kit';
import { parseStepReply } from '#kit/lab5';
import { definePlay, isStepReceived, moveShard, runNode, startGroups } from './define.ts';

const MOVE = { shard: 0, num: 2 };

/** Shows messages and applied commands, starting when the first client starts. */
const MESSAGES = {
  from: (event) => event.type === 'start' && event.node === 'c1',
  hide: ['start', 'save', 'durable', 'fault', 'invoke', 'return'],
} as const satisfies Play['focus'];

const firstMove = definePlay({
  id: 'first-move',
  step: 'B3',
  opening:
    'Two groups, g1 and g2, have one server each. g1 owns shard 0, which contains key a. Client ' +
    'c1 asks g1 to set a to v1. Then a controller, k1, moves shard 0 to g2.',
  question:
    'Which of the next messages carries v1 out of g1? And what does g1 reply if c1 reads the key ' +
    'there after the move?',
  choices: [
    'c1 fetches v1; g1 refuses',
    'The reply to the freeze; g1 says "wrong-group"',
    'The install; g1 still answers',
  ],
  correct: 'The reply to the freeze; g1 says "wrong-group"',
  isDecisive: isStepReceived('FreezeShard', 'k1'),
  focus: MESSAGES,
  answer:
    'The reply to FreezeShard carries v1 to k1, and InstallShard carries it on to g2. From then ' +
    'on, g1 replies "wrong-group" and g2 serves the key. Between the freeze and the install, ' +
    'neither group would have served c1.',
  async run(story) {
    await startGroups(story);
    await story.askPut('c1', 'g1');
    await runNode(story, 'k1', (env) => moveShard(env, 'g1', 'g2', MOVE));
    await story.askGet('c1', 'g1');
    await story.askGet('c1', 'g2');
  },
});

const tooLate = definePlay({
  id: 'too-late',
  step: 'B3',
  misreading: 'sk-01-looks-when-it-is-asked',
  opening:
    'g1 owns shard 0, where key a holds v1. k1 starts moving the shard to g2, and just afterward ' +
    'c1 asks g1 to append v2 to a. In this program, a group checks that it owns the shard only ' +
    'when a request arrives. When the append arrived, g1 still owned the shard.',
  question:
    "g1's log now has the freeze, followed by the append. What reply will c1 get, and what value " +
    'will g2 have for key a?',
  choices: ['"wrong-group"; g2 has v1', 'Success, but g2 has only v1', 'Success; g2 has v1 and v2'],
  correct: 'Success, but g2 has only v1',
  isDecisive: (event) =>
    event.type === 'send' && parseStepReply(event.message)?.method === 'FreezeShard',
  focus: MESSAGES,
  answer:
    'c1 is told that its append succeeded, but g1 applied it to a copy that will never be read ' +
    'again. g2 received the shard as it was at the freeze, when a held only v1.',
  async run(story) {
    await startGroups(story);
    await story.askAppend('c1', 'g1');
    const move = runNode(story, 'k1', (env) => moveShard(env, 'g1', 'g2', MOVE));
    await story.sleep(2);
    await Promise.all([move, story.askAppend('c1', 'g1')]);
    await story.askGet('c1', 'g2');
  },
});

export const firstMoves: readonly Play[] = [firstMove, tooLate];
