import { expect } from 'vitest';
import { defineScenario } from '#kit/lab3';

export default defineScenario({
  title: 'a command commits only while a majority is running.',
  steps: ['B3'],
  points: 5,
  async run(story) {
    story.startServers(5);
    expect(await story.commit('a'), 'five servers commit').toBe(true);
    story.crash(...story.followers().slice(0, 3));
    expect(await story.commit('b'), 'two servers cannot commit').toBe(false);
  },
});
