/** Large test workloads. Each `OVER_` count is just above a commonly hard-coded limit. */
import type { Millis, NodeId } from '#harness';
import type { Story } from '../story.ts';
import { seedNumber } from './scales.ts';

export const OVER_10 = 12;
export const OVER_128 = 130;
export const OVER_256 = 260;
export const OVER_1024 = 1030;

/** Whether the seed's index ends in `digit`. Limits a costly workload to one seed in ten. */
export const isNthSeed = (story: { readonly seed: string }, digit: number): boolean =>
  seedNumber(story) % 10 === digit;

/** Calls `task` for 0 to `count - 1`, in concurrent batches of size `batchSize`. */
export async function repeatInBatches(
  count: number,
  batchSize: number,
  task: (i: number) => Promise<unknown>,
): Promise<void> {
  for (let start = 0; start < count; start += batchSize) {
    const length = Math.min(batchSize, count - start);
    await Promise.all(Array.from({ length }, (_, i) => task(start + i)));
  }
}

/**
 * Waits until a large job is done, or until `progress` hasn't increased for `lull` ms. Call this
 * before declaring a calm (fault-free) period, since that starts deadlines that are too short for a
 * large job.
 */
export async function waitWhileProgressing(
  story: Story,
  work: { readonly progress: () => number; readonly isDone: () => boolean; readonly lull: Millis },
): Promise<void> {
  for (let lastProgress = -Infinity; work.progress() > lastProgress;) {
    lastProgress = work.progress();
    if (await story.until(work.isDone, work.lull)) return;
  }
}

/** Restarts a node `times` times in quick succession, and leaves it running. */
export async function restartAgainAndAgain(
  story: Story,
  node: NodeId,
  times: number,
): Promise<void> {
  story.note(`${node} restarts ${times} times.`);
  for (let i = 0; i < times; i++) {
    story.nemesis.crash(node, { for: 1 });
    const uptime = story.sleep(story.dice.between(2, 12));
    // Sleep just past the 1 ms outage, then let the node finish its startup work.
    await story.sleep(1.001);
    await Promise.all([uptime, story.sleep(story.busyFor(node))]);
  }
}
