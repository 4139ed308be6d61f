import type { RunTask } from '../host/protocol.ts';

/** How long the grader keeps trying seeds while a witness (coverage condition) is missing. */
export type SeedLimits = Required<Pick<RunTask, 'eventBudget'>> & { readonly maxSeeds: number };

/** Bounds the time spent on a program that stalls. Unlike a time limit, it's deterministic. */
const MAX_SPARE_EVENTS = 100_000;
/** This many seeds may run however long they are. */
const MIN_UNBUDGETED_SEEDS = 20;

/** Requesting fewer seeds doesn't lower the limits, so a quick run meets the same conditions. */
export function findSeedLimits(defaultCount: number, requested = defaultCount): SeedLimits {
  const doubled = 2 * Math.max(requested, defaultCount);
  return {
    maxSeeds: Math.max(doubled, 10 * defaultCount),
    eventBudget: { afterSeed: Math.max(doubled, MIN_UNBUDGETED_SEEDS), events: MAX_SPARE_EVENTS },
  };
}
