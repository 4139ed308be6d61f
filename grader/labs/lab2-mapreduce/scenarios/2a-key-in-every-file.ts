import { defineScenario, runLargeJob, type JobSetup } from '#kit/lab2';
import { OVER_256 } from '#kit/wide';

/** Creates a job with over a thousand keys. Every file contains `k` and four unique keys. */
function createManyFiles(): JobSetup {
  const files = Array.from(
    { length: OVER_256 },
    (_, i) => [`file-${i}`, `k=1\na${i}=\nb${i}=\nc${i}=\nd${i}=`] as const,
  );
  return { app: 'pairs', inputs: Object.fromEntries(files), reducers: 1 };
}

const CASES = {
  manyFiles: { seeds: [3], every: 10, name: 'the job has 260 input files' },
};

export default defineScenario({
  steps: ['A2'],
  points: 5,
  title: 'a key that occurs in every input file has one line in the output.',
  note: '09-mapreduce#partitions',
  shape: 'story',
  cases: CASES,
  witnesses: {
    done: 'the job finished',
  },
  options: { forgivesForm: true },
  async run(story) {
    const { dice } = story;
    if (story.isCase(CASES.manyFiles)) return runLargeJob(story, createManyFiles());
    story.startJob({
      app: dice.pick(['wordCount', 'invertedIndex']),
      lengths: [1, 2, 3, 4, 5, 6].map(() => dice.integer(60, 150)),
    });
    story.nemesis.endAllFaults();
    story.witness('done', await story.untilDone());
  },
});
