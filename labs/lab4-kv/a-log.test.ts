/** Part A: table-driven tests and a scenario to use as a template. npm run open lab4 */
import type { Plain } from '#harness';
import { runScenario } from '#kit';
import { defineScenario } from '#kit/lab4';
import { expect, test } from 'vitest';
import { store } from './store.ts';
import type { Operation, Value } from './types.ts';

const key = 'x';

test.each<[string, Value, Operation, Value]>([
  ['a get changes nothing', 'a', { op: 'get', key }, 'a'],
  ['a put replaces', 'a', { op: 'put', key, value: 'b' }, 'b'],
  ['a put of null removes', 'a', { op: 'put', key, value: null }, null],
  ['an append to a value', 'a', { op: 'append', key, value: 'b' }, 'ab'],
  ['an append to nothing', null, { op: 'append', key, value: 'b' }, 'b'],
  ['a cas that finds what it expects', 'a', { op: 'cas', key, expected: 'a', value: 'b' }, 'b'],
  ['a cas that finds something else', 'a', { op: 'cas', key, expected: 'b', value: 'c' }, 'a'],
  ['a cas on nothing', null, { op: 'cas', key, expected: null, value: 'b' }, 'b'],
  ['an empty text is not nothing', '', { op: 'cas', key, expected: null, value: 'b' }, ''],
])('%s: from %s', (_what, before, operation, after) => {
  const { state } = store.execute(store.empty, { op: 'put', key, value: before });
  const executed = store.execute(state, operation);
  expect(executed.answer).toBe(before);
  expect(read(executed.state)).toBe(after);
});

const read = (state: Plain): Value => store.execute(state, { op: 'get', key }).answer;

const firstWrite = defineScenario({
  steps: ['A2'],
  points: 0,
  title: 'a client reads what another client has written.',
  note: '18-replicated-kv#wait-for-the-log',
  shape: 'story',
  witnesses: {},
  async run(story) {
    story.startServers(3);
    story.startClients(['c1', 'c2']);
    const leader = (await story.waitForLeader()) ?? 'n1';
    await story.askPut('c1', leader);
    await story.askGet('c2', leader);
    // Ends all faults, waits, and compares the servers' data.
    await story.settle();
  },
});

test('A2: a client reads what another client has written', async () => {
  const { run, timeline } = await runScenario(firstWrite, { lab: 'lab4' });
  expect(run.verdict, timeline()).toBe('pass');
});
