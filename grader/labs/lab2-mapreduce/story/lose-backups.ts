import type { Millis, NodeId } from '#harness';
import { finishWithoutRescue } from './final-check.ts';
import type { MapReduceStory } from './map-reduce-story.ts';
import { COST } from './simulated-job.ts';

/** Long enough that the straggler alone misses the deadline, even after the last crash. */
const TASK_TIME: Millis = 4000;

/**
 * Runs a job with one long task, slows down the worker that starts it, and crashes the workers that
 * start its first backups. One healthy worker is left to finish the task.
 * @returns whether a backup was lost
 */
export async function loseBackups(story: MapReduceStory, task: 'map' | 'reduce'): Promise<boolean> {
  const losses = story.vary('lost backups', [1, 3]);
  const text =
    task === 'map'
      ? 'key='.padEnd(TASK_TIME / COST.character)
      : 'key=\n'.repeat(TASK_TIME / COST.value);
  const runners = new Set<NodeId>();
  story.onProbe(task, ({ node }) => void runners.add(node));
  story.startJob({ app: 'pairs', inputs: { 'file-0': text }, reducers: 1, workers: losses + 2 });
  await story.untilOrDone(() => runners.size > 0);
  const [straggler = 'w1'] = runners;
  story.nemesis.beginFault({ kind: 'slow-node', node: straggler, factor: 50 });
  for (let lost = 1; lost <= losses; lost++) {
    story.world.declareCalm();
    await story.untilOrDone(() => runners.size > lost);
    await story.sleep(story.vary('time until the crash', [1500, 0]));
    const backup = [...runners][lost];
    if (backup !== undefined) story.nemesis.crash(backup);
  }
  await finishWithoutRescue(story);
  return runners.size > 1;
}
