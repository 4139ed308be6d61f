/**
 * Helpers for large workloads. Programs often have hidden limits, such as a 100-entry cache or 256
 * retries, so these counts are just above common round numbers.
 */
import type { Millis, NodeId } from '#harness';
import type { Story } from '../story.ts';
import { seedNumber } from './scales.ts';

export const OVER_10 = 12;
export const OVER_128 = 130;
export const OVER_256 = 260;
export const OVER_1024 = 1030;

/**
 * True for one seed in every ten. Use it to run an expensive workload once per grading run, and
 * many times in a soak test.
 */
export const isNthSeed = (story: { readonly seed: string }, nth: number): boolean =>
  seedNumber(story) % 10 === nth;

/** Calls `act` for 0 to `count - 1`, in concurrent batches of size `batchSize`. */
export async function repeatInBatches(
  count: number,
  batchSize: number,
  act: (i: number) => Promise<unknown>,
): Promise<void> {
  for (let first = 0; first < count; first += batchSize) {
    const length = Math.min(batchSize, count - first);
    await Promise.all(Array.from({ length }, (_, i) => act(first + i)));
  }
}

/**
 * Waits until a large job is done, or until `progress` hasn't increased for `lull` ms. Declare the
 * calm period afterward, because the rules' deadlines don't allow for that much work.
 */
export async function waitWhileProgressing(
  story: Story,
  work: { readonly progress: () => number; readonly isDone: () => boolean; readonly lull: Millis },
): Promise<void> {
  for (let seen = -Infinity; work.progress() > seen;) {
    seen = work.progress();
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
    const life = story.sleep(story.dice.between(2, 12));
    // Wait until the node's startup work has taken effect before crashing it again.
    await story.sleep(1.001);
    await Promise.all([life, story.sleep(story.busyFor(node))]);
  }
}
