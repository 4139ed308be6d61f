/** Random durations and counts that span several orders of magnitude. */
import type { Dice, Millis } from '#harness';

/** Picks a duration from a log-uniform distribution, by default from 1 ms to 3 minutes. */
export function drawDuration(dice: Dice, min: Millis = 1, max: Millis = 180_000): Millis {
  return Math.round(min * (max / min) ** dice.uniform() * 1000) / 1000;
}

/** Picks 1-, 2- and 3-digit counts about equally often, to catch numbers sorted as strings. */
export function drawCount(dice: Dice, min = 1, max = 130): number {
  const ranges = [
    [min, Math.min(max, 10)],
    [Math.max(min, 11), Math.min(max, 100)],
    [Math.max(min, 101), max],
  ] as const;
  const [low, high] = dice.pick(ranges.filter(([from, to]) => from <= to));
  return dice.integer(low, high);
}

/**
 * Returns a seed's 1-based index, such as 3 for `…/3`. Scenarios use it to run an expensive
 * workload on only a few seeds.
 */
export const seedNumber = ({ seed }: { readonly seed: string }): number =>
  Number(/\/(\d+)(\/|$)/.exec(seed)?.[1] ?? 1);
