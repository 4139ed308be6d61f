/** Durations and counts of every order of magnitude. */
import type { Dice, Millis } from '#harness';

/** Each order of magnitude is equally likely: from 1 ms to three minutes, unless you say less. */
export function drawDuration(dice: Dice, min: Millis = 1, max: Millis = 180_000): Millis {
  return Math.round(min * (max / min) ** dice.uniform() * 1000) / 1000;
}

/** As often one digit as two or three, as far as `max` allows: as texts, 9 comes after 10. */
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
 * Which seed of its scenario a run has, from 1. A scenario can keep a costly world for a few of its
 * seeds, and be sure that every grade has it.
 */
export const seedNumber = ({ seed }: { readonly seed: string }): number =>
  Number(/\/(\d+)(\/|$)/.exec(seed)?.[1] ?? 1);
