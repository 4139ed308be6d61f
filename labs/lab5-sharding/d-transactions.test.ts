/** Part D: a scenario to run and to use as a template. Run `npm run open lab5d`. */
import { runScenario } from '#kit';
import { defineScenario, readKeys, replaceKeys } from '#kit/lab5';
import { expect, test } from 'vitest';

const twoKeys = defineScenario({
  steps: ['D1'],
  points: 0,
  title: 'two clients update the same two keys while a third reads them.',
  note: '20-transactions#multi-key-compare-and-swap',
  shape: 'story',
  witnesses: {},
  async run(story) {
    story.startCluster({ groups: 2, transactions: true });
    story.startClients(['c1', 'c2', 'c3']);
    await story.join(['g1', 'g2']);
    const keys = ['a', 'b'];
    await Promise.all([
      replaceKeys(story, 'c1', keys, [null, null]),
      replaceKeys(story, 'c2', keys, [null, null]),
      readKeys(story, 'c3', keys),
    ]);
    await story.settle('c3');
  },
});

test('D1: two clients update the same two keys while a third reads them', async () => {
  const { run, timeline } = await runScenario(twoKeys, { lab: 'lab5' });
  expect(run.verdict, timeline()).toBe('pass');
});
