/**
 * Programs have limits of their own: a cache of 100 results, 256 tries, a batch of 1,000. A world
 * finds such a limit only if it goes just past it.
 */
import type { Millis, NodeId } from '#harness';
import type { Story } from '../story.ts';
import { seedNumber } from './scales.ts';

export const OVER_10 = 12;
export const OVER_128 = 130;
export const OVER_256 = 260;
export const OVER_1024 = 1030;

/**
 * Whether a run has the nth seed of every ten. A costly world is kept for such a seed: every grade
 * has it once, and a soak has it often.
 */
export const isNthSeed = (story: { readonly seed: string }, nth: number): boolean =>
  seedNumber(story) % 10 === nth;

/** Calls `act` for 0, 1, 2, …, with so many calls open at a time. */
export async function repeatInBatches(
  count: number,
  together: number,
  act: (i: number) => Promise<unknown>,
): Promise<void> {
  for (let first = 0; first < count; first += together) {
    const length = Math.min(together, count - first);
    await Promise.all(Array.from({ length }, (_, i) => act(first + i)));
  }
}

/**
 * Waits until a large piece of work is done, or `progress` has not risen for `lull` ms. Declare the
 * calm afterwards: the time that a rule allows was not meant for so much work.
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

/** Gives a node so many short lives. It is up at the end. */
export async function restartAgainAndAgain(
  story: Story,
  node: NodeId,
  times: number,
): Promise<void> {
  story.note(`${node} restarts ${times} times.`);
  for (let i = 0; i < times; i++) {
    story.nemesis.crash(node, { for: 1 });
    const life = story.sleep(story.dice.between(2, 12));
    // A life counts only if what it does at its start has taken effect.
    await story.sleep(1.001);
    await Promise.all([life, story.sleep(story.busyFor(node))]);
  }
}
