import { expect } from 'vitest';
import { defineScenario } from '#kit/lab6';

export default defineScenario({
  title: 'a removed item disappears from the other replicas.',
  steps: ['B3'],
  points: 5,
  async run(story) {
    story.startReplicas(3);
    await story.add('n1', 'cart', 'tea');
    expect(await story.untilShownEverywhere('cart', 'tea'), 'the item spreads').toBe(true);
    await story.remove('n2', 'cart', 'tea');
    expect(await story.untilGone('n3', 'cart', 'tea'), 'the removal spreads').toBe(true);
  },
});
