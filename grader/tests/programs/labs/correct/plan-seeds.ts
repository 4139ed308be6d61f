import type { Cases } from '../../../../kit/cases.ts';

/** A variant runs each scenario on this many seeds. */
export const VARIANT_SEEDS = 3;

/**
 * Chooses the seeds with which each variant of a lab runs one scenario. A variant swaps seed 3, and
 * then seed 2, for the first seed of a case that starts later. The latest cases go first, because
 * the alternates reach the earlier ones.
 */
export function planSeeds(cases: Cases | undefined, variantCount: number): number[][] {
  const firstSeeds = new Set(Object.values(cases ?? {}).map(({ seeds }) => Math.min(...seeds)));
  const late = [...firstSeeds].filter((seed) => seed > VARIANT_SEEDS).toSorted((a, b) => b - a);
  return Array.from({ length: variantCount }, (_, i) => [
    1,
    late[variantCount + i] ?? 2,
    late[i] ?? 3,
  ]);
}
