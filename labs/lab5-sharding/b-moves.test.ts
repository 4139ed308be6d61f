/** Part B: tests for install, freeze and delete, and a scenario to use as a template. */
import { runScenario } from '#kit';
import { defineScenario } from '#kit/lab5';
import { expect, test } from 'vitest';
import { freeze, install, remove } from './holdings.ts';

test('a shard is served until it is frozen, and kept until it is deleted', () => {
  const served = install(undefined, 1, 'the state');
  expect(served).toMatchObject({ state: 'the state', isFrozen: false });
  const { held, state } = freeze(served, 2);
  expect(state).toBe('the state');
  expect(held).toMatchObject({ state: 'the state', isFrozen: true });
  expect(remove(held, 2)?.state ?? null).toBeNull();
});

test('a shard that has not arrived yet has no state to return on a freeze', () => {
  expect(freeze(undefined, 2).state).toBeUndefined();
});

const oneMove = defineScenario({
  steps: ['B3'],
  points: 0,
  title: 'a client appends before, during and after a migration.',
  note: '19-sharding#freeze-install-delete',
  shape: 'story',
  witnesses: {},
  async run(story) {
    story.startCluster({ groups: 2 });
    story.startClients(['c1', 'c2']);
    await story.join(['g1', 'g2']);
    // The client appends to key a, which is in shard 0.
    await story.move(0, 'g1');
    await story.append('c1');
    await Promise.all([story.move(0, 'g2'), story.append('c1')]);
    await story.append('c2');
    // c2 does a final read after all faults have ended.
    await story.settle('c2');
  },
});

test('B3: a client appends before, during and after a migration', async () => {
  const { run, timeline } = await runScenario(oneMove, { lab: 'lab5' });
  expect(run.verdict, timeline()).toBe('pass');
});
