import { defineScenario, runLargeJob } from '#kit/lab2';
import { OVER_256 } from '#kit/wide';

const CASES = {
  manyReducers: { seeds: [3], every: 10, name: 'the job has 260 reduce tasks' },
};

export default defineScenario({
  steps: ['A2'],
  points: 4,
  title: 'every output file exists and has the right format, even if it is empty.',
  note: '09-mapreduce#partitions',
  shape: 'story',
  cases: CASES,
  witnesses: {
    empty: 'an output file was empty',
  },
  async run(story) {
    story.onOutputChange(({ text }) => story.witness('empty', text === ''));
    if (story.isCase(CASES.manyReducers))
      return runLargeJob(story, { lengths: [0, 400], reducers: OVER_256 });
    // Sometimes there is no input file at all.
    const lengths = story.dice.chance(0.3) ? [] : [0, 30, 0, 50];
    story.startJob({ lengths, reducers: 40 });
  },
});
