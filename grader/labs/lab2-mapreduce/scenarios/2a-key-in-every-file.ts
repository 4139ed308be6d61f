import { defineScenario, runLargeJob, type JobSetup } from '#kit/lab2';
import { OVER_256, isNthSeed } from '#kit/wide';

/** Creates a job with over a thousand keys. Every file contains `k` and four unique keys. */
function createManyFiles(): JobSetup {
  const files = Array.from(
    { length: OVER_256 },
    (_, i) => [`file-${i}`, `k=1\na${i}=\nb${i}=\nc${i}=\nd${i}=`] as const,
  );
  return { app: 'pairs', inputs: Object.fromEntries(files), reducers: 1 };
}

export default defineScenario({
  steps: ['A2'],
  points: 5,
  title: 'a key that occurs in every input file has one line in the output.',
  note: '09-mapreduce#partitions',
  shape: 'story',
  witnesses: {
    done: 'the job finished',
  },
  options: { forgivesForm: true },
  async run(story) {
    const { dice } = story;
    if (isNthSeed(story, 3)) return runLargeJob(story, createManyFiles());
    story.startJob({
      app: dice.pick(['wordCount', 'invertedIndex']),
      lengths: [1, 2, 3, 4, 5, 6].map(() => dice.integer(60, 150)),
    });
    story.nemesis.endAllFaults();
    story.witness('done', await story.untilDone());
  },
});
