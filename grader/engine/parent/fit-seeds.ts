/** Fits seed counts to a time budget by timing the reference solution, never the submission. */
import fs from 'node:fs';
import path from 'node:path';
import type { Lab } from '../../kit/manifest.ts';
import { finishGrade, grade, type GradeOptions, type SuitePool } from './grade.ts';
import { solutionEntry } from '../../course/paths.ts';

/** Seed counts by scenario ID. */
export type SeedCounts = Readonly<Record<string, number>>;

/** `ms` is a scenario's time per seed, and `most` is its seed count without a budget. */
export type SeedCost = { readonly id: string; readonly ms: number; readonly most: number };

/** A program may be this many times slower than the reference and still finish in time. */
const MAX_SLOWDOWN = 3;
/** The fraction of the budget that may be spent on timing the reference. */
const TIMING_FRACTION = 0.2;
const BISECTIONS = 20;

/** Scales all seed counts by the same factor to fit the budget, keeping at least one seed each. */
export function planSeeds(costs: readonly SeedCost[], budgetMs: number): SeedCounts {
  const plan = (fraction: number): [id: string, seeds: number][] =>
    costs.map(({ id, most }) => [id, Math.max(1, Math.floor(fraction * most))]);
  const timeOf = (fraction: number): number =>
    plan(fraction).reduce((sum, [, seeds], i) => sum + seeds * (costs[i]?.ms ?? 0), 0);
  if (timeOf(1) <= budgetMs) return Object.fromEntries(plan(1));

  // Bisect for the largest fraction that fits.
  let low = 0;
  let high = 1;
  for (let i = 0; i < BISECTIONS; i++) {
    const middle = (low + high) / 2;
    if (timeOf(middle) <= budgetMs) low = middle;
    else high = middle;
  }
  return Object.fromEntries(plan(low));
}

/**
 * Times the reference solution for up to `maxMs`. Returns the time per seed (in ms) for each
 * scenario that finished, and the total time spent.
 */
async function timeReference(
  seeds: SeedCounts,
  maxMs: number,
  options: GradeOptions,
  pool: SuitePool,
): Promise<{ readonly times: ReadonlyMap<string, number>; readonly spent: number }> {
  const { target } = options;
  const timeout = new AbortController();
  const signal = AbortSignal.any([timeout.signal, ...(options.signal ? [options.signal] : [])]);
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
    if (spent > maxMs) timeout.abort();
  });
  return { times, spent };
}

/** Whether the reference solutions of the lab, and of the labs it depends on, are installed. */
function hasReference(lab: Lab, { reference }: SuitePool): boolean {
  const solution = reference ? path.dirname(reference) : solutionEntry(lab);
  return [solution, ...lab.lower.map(solutionEntry)].every((file) => fs.existsSync(file));
}

/** A scenario that hasn't been timed counts as taking no time. */
const listCosts = (defaults: SeedCounts, msPerSeed: ReadonlyMap<string, number>): SeedCost[] =>
  Object.entries(defaults).map(([id, most]) => ({ id, most, ms: msPerSeed.get(id) ?? 0 }));

const hasAllSeeds = (seeds: SeedCounts, defaults: SeedCounts): boolean =>
  Object.entries(defaults).every(([id, most]) => seeds[id] === most);

/**
 * Returns how many seeds of each scenario to run before `deadline`, a `performance.now()` time.
 * @param defaults the default seed counts, which are used if there is no reference solution to time
 */
export async function fitSeedsToBudget(
  defaults: SeedCounts,
  deadline: number,
  options: GradeOptions,
  pool: SuitePool,
): Promise<SeedCounts> {
  const ids = Object.keys(defaults);
  const oneSeedEach: SeedCounts = Object.fromEntries(ids.map((id) => [id, 1]));
  if (!hasReference(options.target.lab, pool) || hasAllSeeds(oneSeedEach, defaults))
    return defaults;

  const workers = Math.min(pool.workers.jobs, ids.length);
  const findTimeLeft = (): number => (deadline - performance.now()) * workers; // In worker-ms.
  const msPerSeed = new Map<string, number>();
  let timingBudget = findTimeLeft() * TIMING_FRACTION;
  let sample = oneSeedEach;

  // Workers are slow until they warm up, so keep timing new samples while the budget allows.
  for (;;) {
    const { times, spent } = await timeReference(sample, timingBudget, options, pool);
    for (const [id, ms] of times) msPerSeed.set(id, ms);
    timingBudget -= spent;
    if (timingBudget < 0 && msPerSeed.size < ids.length) return oneSeedEach;

    const costs = listCosts(defaults, msPerSeed);
    const plan = planSeeds(costs, findTimeLeft() / MAX_SLOWDOWN);
    if (hasAllSeeds(plan, defaults) || hasAllSeeds(sample, defaults)) return plan;
    if (spent === 0 || spent > timingBudget || options.signal?.aborted) return plan;

    sample = planSeeds(costs, timingBudget / 2);
  }
}
