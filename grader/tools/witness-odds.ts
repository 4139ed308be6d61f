/**
 * Estimates the chance that none of a scenario's seeds reaches one of its coverage conditions
 * (witnesses):
 *
 * 1. Each sampled run gets a fresh seed, whose number is picked at random from those that grading
 *    may use. Grading uses each number once, which is at least as likely to reach a witness.
 * 2. Laplace's rule of succession gives the chance that all of grading's seeds miss the witness.
 *    The seeds count only as far as the event budget allows at the sample's mean run length.
 * 3. Sampling (sample-witnesses.ts) stops when a scenario's chance is below an equal share of the
 *    limit, or at the maximum sample size.
 * 4. A program's chance is the sum over all its witnesses.
 *
 * `soak --witnesses` writes every hit rate to .grades/soak-labN.tsv. A second run samples only the
 * programs and scenarios whose code has changed.
 */
import type { SeedLimits } from '../engine/parent/scenarios/seed-limits.ts';

/** The highest acceptable chance that a correct program loses points in a lab to unlucky seeds. */
export const MAX_MISS_CHANCE = 1e-4;

/** Independent runs of one program in one scenario, and how many of them reached each witness. */
export type WitnessSample = { runs: number; events: number; hits: Record<string, number> };

export type WitnessOdds = {
  readonly witness: string;
  readonly hits: number;
  readonly runs: number;
  /** How many seeds grading would try. */
  readonly seeds: number;
  readonly chance: number;
};

/**
 * Returns the chance that `seeds` more runs all miss, by Laplace's rule of succession. It averages
 * over all hit rates that could have produced the sample, so 3 hits in 3 runs isn't a certainty.
 */
export function estimateMissChance(hits: number, runs: number, seeds: number): number {
  let chance = 1;
  for (let i = 0; i < seeds; i++) chance *= (runs - hits + i + 1) / (runs + i + 2);
  return chance;
}

export function listWitnessOdds(
  { runs, events, hits: counts }: WitnessSample,
  { maxSeeds, eventBudget }: SeedLimits,
): WitnessOdds[] {
  const affordable = Math.floor((eventBudget.events * runs) / Math.max(1, events));
  const seeds = Math.min(maxSeeds, eventBudget.afterSeed + affordable);
  return Object.entries(counts).map(([witness, hits]) => {
    const chance = estimateMissChance(hits, runs, seeds);
    return { witness, hits, runs, seeds, chance };
  });
}

/** Returns an upper bound on the chance of missing any of the witnesses. */
export function sumChances(odds: readonly WitnessOdds[]): number {
  const sum = odds.reduce((total, { chance }) => total + chance, 0);
  return Math.min(1, sum);
}
