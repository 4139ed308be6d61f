import { expect } from 'vitest';
import { defineScenario } from '#kit/lab2';

export default defineScenario({
  title: 'two workers count the words in two files.',
  steps: ['B2'],
  points: 5,
  async run(story) {
    story.startJob({ inputs: { a: 'x y x', b: 'y z' }, workers: 2, reducers: 1 });
    expect(await story.untilDone(), 'the job finishes').toBe(true);
    expect(story.outputs()).toEqual({ 'out-0': 'x 2\ny 2\nz 1\n' });
  },
});
