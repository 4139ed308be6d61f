import type { Cases } from '../../../../kit/cases.ts';

/** A variant runs each scenario on this many seeds. */
export const VARIANT_SEEDS = 3;
export const ALTERNATE_SEEDS = 5;

/** Lists the first seeds of the cases that start after `seedCount`, latest first. */
function listLateSeeds(cases: Cases | undefined, seedCount: number): number[] {
  const firstSeeds = new Set(Object.values(cases ?? {}).map(({ seeds }) => Math.min(...seeds)));
  return [...firstSeeds].filter((seed) => seed > seedCount).toSorted((a, b) => b - a);
}

/**
 * Chooses the seeds with which each variant of a lab runs one scenario. A variant swaps seed 3, and
 * then seed 2, for the first seed of a case that starts later. The latest cases go first, because
 * the alternates reach the earlier ones.
 */
export function planSeeds(cases: Cases | undefined, variantCount: number): number[][] {
  const late = listLateSeeds(cases, VARIANT_SEEDS);
  return Array.from({ length: variantCount }, (_, i) => [
    1,
    late[variantCount + i] ?? 2,
    late[i] ?? 3,
  ]);
}

/** Chooses the seeds of a scenario's last alternate, to run the cases that no variant reaches. */
export function planLastAlternate(cases: Cases | undefined, variantCount: number): number[] {
  const left = listLateSeeds(cases, ALTERNATE_SEEDS).slice(2 * variantCount);
  return Array.from({ length: ALTERNATE_SEEDS }, (_, i) => left[ALTERNATE_SEEDS - 1 - i] ?? i + 1);
}
