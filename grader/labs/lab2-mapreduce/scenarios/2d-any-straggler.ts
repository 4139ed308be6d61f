import type { Millis } from '#harness';
import { defineScenario, drawTimedJob, finishWithoutRescue } from '#kit/lab2';
import { drawDuration } from '#kit/wide';

export default defineScenario({
  steps: ['D2'],
  points: 0,
  title: 'a slow worker barely delays the job, however long the tasks are.',
  note: '09-mapreduce#stragglers',
  shape: 'swarm',
  seeds: 8,
  network: { latency: { kind: 'uniform', min: 3, max: 3 } },
  witnesses: { slow: 'a worker became slow during a map task' },
  extraRules: ['backs-up-stragglers'],
  options: { forgivesForm: true },
  async run(story) {
    const { dice, nemesis } = story;
    const workers = story.vary('workers', [5, 2, 12, 3]);
    const long: Millis = story.vary('longest task', [20_000, 20, drawDuration(dice, 20, 3000)]);
    const factor = story.vary('slowdown', [50, 50, 2, dice.between(1, 50)]);
    const repeat = (count: number, time: Millis): Millis[] => Array<Millis>(count).fill(time);
    const isLate = long === 20_000 && workers <= 5;
    const time = Math.min(long, 3000);
    const times = isLate
      ? // The slow worker finishes the short task, and takes the last one before any other is free.
        [...repeat(workers - 1, long), (0.9 * long) / factor, long]
      : repeat(dice.integer(1, workers + 4), time).map(
          (t) => t * dice.pick([1, 1, dice.between(0, 1)]),
        );
    const reducers = isLate ? 1 : dice.pick([1, workers, 12 * workers - times.length]);
    const values = reducers > 12 ? 1 : Math.ceil(time / 100);
    story.startJob({ ...drawTimedJob(dice, times, reducers, values), workers });
    const input = `file-${isLate ? workers - 1 : dice.integer(0, times.length - 1)}`;
    const findRun = () => story.mapRuns.find((run) => run.input === input);
    story.witness('slow', await story.untilOrDone(() => findRun() !== undefined));
    nemesis.beginFault({ kind: 'slow-node', node: findRun()?.node ?? 'w1', factor });
    await finishWithoutRescue(story);
  },
});
