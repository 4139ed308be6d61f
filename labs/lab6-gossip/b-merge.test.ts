/** Part B: an example scenario that you can copy and adapt. Run: npm run open lab6b */
import { runScenario } from '#kit';
import { defineScenario } from '#kit/lab6';
import { expect, test } from 'vitest';

const bothSides = defineScenario({
  steps: ['B3'],
  title: 'both sides of a partition update a cart, register and counter.',
  async run(story) {
    story.startReplicas(2);
    await story.add('n1', 'cart', 'tea');
    await story.untilShownEverywhere('cart', 'tea');
    story.partition(['n1'], ['n2']);
    await story.remove('n1', 'cart', 'tea');
    await story.add('n2', 'cart', 'jam');
    await story.put('n1', 'colour', 'red');
    await story.put('n2', 'colour', 'blue');
    await story.increment('n1', 'stock', 5);
    await story.increment('n2', 'stock', -2);
    await story.healAndRead();
  },
});

test('B3: both sides of a partition update a cart, register and counter', async () => {
  const { run, timeline } = await runScenario(bothSides, { lab: 'lab6' });
  expect(run.verdict, timeline()).toBe('pass');
});
