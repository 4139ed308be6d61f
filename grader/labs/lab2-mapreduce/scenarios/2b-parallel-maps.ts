import { defineScenario } from '#kit/lab2';

const FILES = 40;

const CASES = {
  manyWorkers: { seeds: [2], every: 10, name: 'twelve workers share fourteen long tasks' },
};

export default defineScenario({
  steps: ['B1'],
  points: 4,
  title: 'several workers finish the map tasks much faster than one worker.',
  note: '07-scaling#amdahls-law',
  shape: 'story',
  cases: CASES,
  witnesses: { done: 'the job finished' },
  extraRules: ['few-reruns', 'keeps-workers-busy', 'parallel-speed'],
  // 2a-any-text already tests the sort order of edge-case keys.
  ignoredRules: ['sorted-by-key'],
  options: { forgivesForm: true },
  async run(story) {
    const { dice } = story;
    const workers = dice.integer(4, 6);
    const unlucky = dice.integer(0, workers - 1);
    /**
     * Catches programs that assign all files up front. Whether they assign round-robin or in
     * contiguous blocks, the `unlucky` worker ends up with nothing but long files.
     */
    const isLong = (file: number): boolean =>
      file % workers === unlucky || Math.floor((file * workers) / FILES) === unlucky;
    const lengths = Array.from({ length: FILES }, (_, file) =>
      isLong(file) ? dice.integer(900, 1050) : dice.integer(20, 40),
    );
    // With a dozen workers, every task is long, so that tasks wait if any worker is left out.
    const wideJob = { lengths: Array.from({ length: 14 }, () => 1000), workers: 12 };
    story.startJob({
      app: 'grep',
      ...(story.isCase(CASES.manyWorkers) ? wideJob : { lengths, workers }),
    });
    story.nemesis.endAllFaults();
    story.witness('done', await story.untilDone());
  },
});
