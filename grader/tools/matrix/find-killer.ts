/** Tries one mutant in the runs that reach it, until one of them fails. */
import type { RunTask } from '../../engine/host/protocol.ts';
import type { ProcessPool } from '../../engine/host/process-pool.ts';
import { judgeScenario } from '../../engine/grading/score.ts';
import { brokenRule } from '../../engine/run/run-mutant.ts';
import { countDefaultSeeds } from '../../engine/suites/choose-scenarios.ts';
import { UsageError } from '../../engine/base/usage-error.ts';
import type { Lab } from '../../labs/index.ts';
import type { Mutation } from './find-mutations.ts';
import type { ProbedRun } from './find-reach.ts';
import type { Kill } from './records.ts';
import { createSeed } from '../../engine/base/seeds.ts';

/** A mutant counts as hung if a run takes so much more processor time than that of the solution. */
const MAX_SLOWDOWN = 10;
const MIN_PATIENCE_MS = 1500;
/** The first scenarios that reach a line were probably written for it. */
const FIRST_SCENARIOS = 3;

/** A mutant, and the scenario that has killed it. */
export type EarlierKill = Pick<Mutation, 'file' | 'scope'> & Pick<Kill, 'by'>;

/** The runs that reach a mutant: first those with the best chance for the time that they take. */
export function orderRuns(
  mutation: Mutation,
  runs: readonly ProbedRun[],
  kills: readonly EarlierKill[],
): ProbedRun[] {
  const inFile = kills.filter(({ file }) => file === mutation.file);
  const rate = (run: ProbedRun, index: number) => {
    const own = inFile.filter(({ by }) => by === run.entry.id);
    const near = own.filter(({ scope }) => scope === mutation.scope);
    const chance = 1 + 2 * own.length + 10 * near.length + (index < FIRST_SCENARIOS ? 5 : 0);
    return { run, cost: run.ms / chance };
  };
  const reaching = runs.filter(({ reached }) => reached.has(mutation));
  return reaching
    .map(rate)
    .toSorted((a, b) => a.cost - b.cost)
    .map(({ run }) => run);
}

export type Trial = {
  readonly lab: Lab;
  readonly workers: ProcessPool;
  readonly salt: string | undefined;
};

async function runSeeds(
  { workers }: Trial,
  code: string,
  { entry, seed, ms }: ProbedRun,
  seeds: RunTask['seeds'],
): Promise<{ readonly kill?: Kill; readonly witnessed: readonly string[] }> {
  const maxCpuMs = MIN_PATIENCE_MS + MAX_SLOWDOWN * ms;
  const cheap = {
    minSeeds: 1,
    keepGoing: false,
    rerunRate: 0,
    tailSize: 1,
    studentLabs: [],
    maxCpuMs,
  };
  const outcome = await workers.run({ code }, { type: 'run', scenario: entry.id, seeds, ...cheap });
  if (outcome.kind === 'broken' || outcome.kind === 'refused')
    throw new UsageError(`A mutant cannot be run in ${entry.id}: ${outcome.error}`);
  const row = judgeScenario(entry, seeds, seeds.length > 1, outcome, () => [], 1);
  if (row.verdict === 'pass')
    return { witnessed: outcome.kind === 'result' ? outcome.result.witnessed : [] };
  const number = row.failure?.seed?.number ?? seed.number;
  return { kill: { by: entry.id, seed: number, rule: brokenRule(row) }, witnessed: [] };
}

export async function findKiller(
  trial: Trial,
  code: string,
  runs: readonly ProbedRun[],
): Promise<Kill | undefined> {
  for (const run of runs) {
    const { kill, witnessed } = await runSeeds(trial, code, run, [run.seed]);
    if (kill) return kill;
    if (run.witnessed.every((name) => witnessed.includes(name))) continue;
    // A grade also fails a program that shows a witness at none of twice the usual seeds.
    const length = 2 * countDefaultSeeds(trial.lab, run.entry.scenario);
    const seeds = Array.from({ length }, (_, i) => ({
      number: i + 1,
      seed: createSeed(run.entry.id, i + 1, trial.salt),
    }));
    const whole = await runSeeds(trial, code, run, seeds);
    if (whole.kill) return whole.kill;
  }
  return undefined;
}
