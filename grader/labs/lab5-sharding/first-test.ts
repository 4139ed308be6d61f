import { expect } from 'vitest';
import { defineScenario } from '#kit/lab5';

export default defineScenario({
  title: 'a client reads its write from a store with two groups.',
  steps: ['B3'],
  points: 5,
  async run(story) {
    story.startCluster({ groups: 2 });
    story.startClients(['c1']);
    await story.join(['g1', 'g2']);
    await story.put('c1', { key: 'a' }, 'tea');
    expect(await story.get('c1', { key: 'a' })).toEqual({ status: 'ok', answer: 'tea' });
  },
});
