import type { RunTask } from '../../protocol/messages.ts';

/** How long the grader keeps trying seeds while a witness (coverage condition) is missing. */
export type SeedLimits = Required<Pick<RunTask, 'eventBudget'>> & { readonly maxSeeds: number };

/**
 * The event budget for extra seeds, which bounds the time spent on a program that stalls. Unlike a
 * time limit, it's deterministic.
 */
const MAX_SPARE_EVENTS = 100_000;
/** At least this many seeds may run before the event budget applies. */
const MIN_UNBUDGETED_SEEDS = 20;

/**
 * Returns a scenario's seed limits. Requesting fewer seeds than the default doesn't lower them, so
 * a quick grading run has the same chance to meet each coverage condition.
 */
export function findSeedLimits(defaultCount: number, requested = defaultCount): SeedLimits {
  const doubled = 2 * Math.max(requested, defaultCount);
  return {
    maxSeeds: Math.max(doubled, 10 * defaultCount),
    eventBudget: { afterSeed: Math.max(doubled, MIN_UNBUDGETED_SEEDS), events: MAX_SPARE_EVENTS },
  };
}
