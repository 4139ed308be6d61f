/** Part D: an example scenario that you can copy and adapt. Run: npm run open lab6d */
import { runScenario } from '#kit';
import { defineScenario, measureCosts } from '#kit/lab6';
import { expect, test } from 'vitest';

const oneMoreItem = defineScenario({
  steps: ['D1'],
  title: 'adding one item to a large store sends few bytes.',
  options: { limits: { bytes: 10_000 } },
  async run(story) {
    const count = measureCosts(story);
    story.startReplicas(3);
    for (let i = 0; i < 100; i++) await story.add('n1', `cart ${i}`, 'tea'.padEnd(100, '.'));
    await story.sleep(30_000);
    await count.countTraffic(async () => {
      await story.add('n2', 'cart 0', 'jam');
      await story.sleep(1000);
    });
  },
});

test('D1: adding one item to a large store sends few bytes', async () => {
  const { run, timeline } = await runScenario(oneMoreItem, { lab: 'lab6' });
  expect(run.verdict, timeline()).toBe('pass');
});
