/** Chooses seed counts that fit a time budget by timing the reference, never the submission. */
import fs from 'node:fs';
import path from 'node:path';
import { finishGrade, grade, type GradeOptions, type OpenSuite } from './grade.ts';
import { solutionEntry } from './paths.ts';

/** Seed counts by scenario ID. */
export type SeedCounts = Readonly<Record<string, number>>;

/** `ms` is a scenario's time per seed, and `most` is its seed count without a budget. */
export type SeedCost = { readonly id: string; readonly ms: number; readonly most: number };

/** A program may be this many times slower than the reference and still finish in time. */
const MAX_SLOWDOWN = 3;
/** The fraction of the budget that may be spent on timing the reference. */
const TIMING_FRACTION = 0.2;

/** Scales all seed counts by the same factor to fit the budget, keeping at least one seed each. */
export function planSeeds(costs: readonly SeedCost[], budgetMs: number): SeedCounts {
  const plan = (share: number): [id: string, seeds: number][] =>
    costs.map(({ id, most }) => [id, Math.max(1, Math.floor(share * most))]);
  const timeOf = (share: number): number =>
    plan(share).reduce((sum, [, seeds], i) => sum + seeds * (costs[i]?.ms ?? 0), 0);
  let [fits, tooMuch] = [0, 1];
  if (timeOf(1) <= budgetMs) return Object.fromEntries(plan(1));
  for (let i = 0; i < 20; i++) {
    const middle = (fits + tooMuch) / 2;
    if (timeOf(middle) <= budgetMs) fits = middle;
    else tooMuch = middle;
  }
  return Object.fromEntries(plan(fits));
}

/** Returns the ms per seed of each scenario that finishes within `maxMs`, and the total spent. */
async function timeReference(
  seeds: SeedCounts,
  maxMs: number,
  options: GradeOptions,
  pool: OpenSuite,
): Promise<{ readonly times: ReadonlyMap<string, number>; readonly spent: number }> {
  const { target } = options;
  const enough = new AbortController();
  const signal = AbortSignal.any([enough.signal, ...(options.signal ? [options.signal] : [])]);
  const reference = {
    entry: pool.reference ?? solutionEntry(target.lab),
    base: 'solution',
  } as const;
  const times = new Map<string, number>();
  let spent = 0;
  const events = grade({ target, only: Object.keys(seeds), seeds, signal, ...reference }, pool);
  await finishGrade(events, (event) => {
    if (event.type !== 'verdict') return;
    const { id, wall, seeds: counts } = event.row;
    times.set(id, wall / Math.max(1, counts.ran));
    spent += wall;
    if (spent > maxMs) enough.abort();
  });
  return { times, spent };
}

/**
 * Returns how many seeds of each scenario to run before `end`, a `performance.now()` time.
 * @param usual the default seed counts, which are used if there is no reference solution to time
 */
export async function fitSeeds(
  usual: SeedCounts,
  end: number,
  options: GradeOptions,
  pool: OpenSuite,
): Promise<SeedCounts> {
  const { lab } = options.target;
  const all = Object.entries(usual);
  const own = pool.reference ? path.dirname(pool.reference) : solutionEntry(lab);
  const hasReference = [own, ...lab.lower.map(solutionEntry)].every((one) => fs.existsSync(one));
  if (!hasReference || all.every(([, most]) => most === 1)) return usual;
  const hosts = Math.min(pool.supervisor.jobs, all.length);
  const findTimeLeft = (): number => (end - performance.now()) * hosts;
  const fewest = Object.fromEntries(all.map(([id]) => [id, 1]));
  const known = new Map<string, number>();
  const listCosts = (): SeedCost[] =>
    all.map(([id, most]) => ({ id, most, ms: known.get(id) ?? 0 }));
  const hasAllSeeds = (seeds: SeedCounts): boolean => all.every(([id, most]) => seeds[id] === most);
  let allowed = findTimeLeft() * TIMING_FRACTION;
  // A host is much slower until it has warmed up, so each sample refines the previous one.
  for (let sample: SeedCounts = fewest; ; sample = planSeeds(listCosts(), allowed / 2)) {
    const { times, spent } = await timeReference(sample, allowed, options, pool);
    for (const [id, ms] of times) known.set(id, ms);
    allowed -= spent;
    if (allowed < 0 && known.size < all.length) return fewest;
    const plan = planSeeds(listCosts(), findTimeLeft() / MAX_SLOWDOWN);
    const isSettled = hasAllSeeds(plan) || hasAllSeeds(sample) || spent === 0 || spent > allowed;
    if (isSettled || options.signal?.aborted) return plan;
  }
}
