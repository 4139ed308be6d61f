/** Note 17: two clients increment a counter, first with get and put, then with cas. */
import type { NodeId } from '#harness';
import type { Play } from '#kit';
import type { KvStory } from '#kit/lab4';
import type { Value } from '../types.ts';
import { definePlay, isRequestReceived, startWithLeader } from './define.ts';

const next = (value: Value): string => String(Number(value) + 1);

/** All clients read the counter, and then each writes the value it read plus one. */
async function countWithPut(story: KvStory, clients: readonly NodeId[], leader: NodeId) {
  const found = await Promise.all(clients.map((client) => story.askGet(client, leader)));
  const count = (client: NodeId, i: number): Promise<unknown> => {
    const reply = found[i];
    const value = next(reply?.status === 'ok' ? reply.answer : null);
    return story.ask(client, leader, { op: 'put', key: 'x', value });
  };
  await Promise.all(clients.map(count));
}

/** Increments the counter if it still has the expected value, and otherwise retries. */
async function countWithCas(story: KvStory, client: NodeId, leader: NodeId): Promise<void> {
  for (let expected: Value = null; ;) {
    const value = next(expected);
    const found = await story.ask(client, leader, { op: 'cas', key: 'x', expected, value });
    if (found?.status !== 'ok' || found.answer === expected) return;
    expected = found.answer;
  }
}

const counter = definePlay({
  id: 'counter',
  step: 'A2',
  opening:
    'c1 and c2 count visitors in the key x, which starts out empty. Each client reads x, adds ' +
    '1, and puts the sum back. Two visitors arrive at the same time.',
  question: 'Both clients found x empty, which counts as 0. What is the final value of x?',
  choices: ['0', '1', '2'],
  correct: '1',
  isDecisive: isRequestReceived(({ op }) => op === 'put'),
  focus: { nodes: ['c1', 'c2'], hide: ['send'] },
  answer:
    'x is 1 after two visitors, because both clients put 1. The second put even returned "found ' +
    '1". Every operation was executed correctly, but a get and a put are separate operations, ' +
    'and another client can write between them.',
  async run(story) {
    const leader = await startWithLeader(story, ['c1', 'c2']);
    await countWithPut(story, ['c1', 'c2'], leader);
  },
});

const counterCas = definePlay({
  id: 'counter-cas',
  step: 'A2',
  opening:
    'c1 and c2 count visitors in the key x, which starts out empty. Two visitors arrive at the ' +
    'same time. Each client sends a cas: if x is still empty, write 1.',
  question: 'Which answer does each client get? And what will the slower client do then?',
  choices: [
    'Both have written 1',
    'One has written 1, and the other finds 1 and tries again',
    'Neither has written',
  ],
  correct: 'One has written 1, and the other finds 1 and tries again',
  isDecisive: isRequestReceived(({ op }) => op === 'cas'),
  focus: { nodes: ['c1', 'c2'], hide: ['send'] },
  answer:
    'The first client finds x empty, as expected, so its cas writes 1. The other client finds ' +
    '1, so its cas writes nothing. That client now knows the current value and retries: if x is ' +
    'still 1, write 2.',
  async run(story) {
    const leader = await startWithLeader(story, ['c1', 'c2']);
    await Promise.all(['c1', 'c2'].map((client) => countWithCas(story, client, leader)));
  },
});

export const counters: readonly Play[] = [counter, counterCas];
