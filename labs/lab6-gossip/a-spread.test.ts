/** Part A: an example scenario that you can copy and adapt. Run: npm run open lab6a */
import { runScenario } from '#kit';
import { defineScenario } from '#kit/lab6';
import { expect, test } from 'vitest';

const cutOffAndRestarted = defineScenario({
  steps: ['A3'],
  title: 'an item spreads even if its replica is partitioned and restarts.',
  async run(story) {
    story.startReplicas(3);
    story.nemesis.isolate('n1');
    await story.add('n1', 'cart', 'tea');
    await story.add('n2', 'cart', 'jam');
    await story.restart('n1');
    // Ends all faults, waits 30 s and reads from every replica. The rules check each answer.
    await story.healAndRead();
  },
});

test('A3: an item spreads even if its replica is partitioned and restarts', async () => {
  const { run, timeline } = await runScenario(cutOffAndRestarted, { lab: 'lab6' });
  expect(run.verdict, timeline()).toBe('pass');
});
