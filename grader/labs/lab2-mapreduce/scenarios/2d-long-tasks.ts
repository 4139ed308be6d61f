import { defineScenario, drawTimedJob, finishWithoutRescue } from '#kit/lab2';

/** Long enough that a second task's worth of waiting doesn't fit into the limit's spare seconds. */
const LONG = 20_000;
const SLOWDOWN = 50;

export default defineScenario({
  steps: ['D1'],
  points: 1,
  title: 'a backup starts in time, even if the tasks are long.',
  note: '09-mapreduce#stragglers',
  shape: 'story',
  seeds: 2,
  witnesses: { slow: 'a worker became slow during a map task' },
  extraRules: ['backs-up-stragglers'],
  options: { forgivesForm: true },
  async run(story) {
    const workers = story.vary('workers', [5, 4]);
    // The slow worker finishes the short task, and takes the last one before any other is free.
    const times = [...Array<number>(workers - 1).fill(LONG), (0.9 * LONG) / SLOWDOWN, LONG];
    story.startJob({ ...drawTimedJob(story.dice, times, 1, 1), workers });
    const findShortRun = () => story.mapRuns.find(({ input }) => input === `file-${workers - 1}`);
    story.witness('slow', await story.untilOrDone(() => findShortRun() !== undefined));
    const node = findShortRun()?.node ?? 'w1';
    story.nemesis.beginFault({ kind: 'slow-node', node, factor: SLOWDOWN });
    await finishWithoutRescue(story);
  },
});
