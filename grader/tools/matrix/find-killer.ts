/** Tests a mutant on the runs that reach its mutation, until one of them kills it. */
import type { RunTask } from '../../engine/protocol/messages.ts';
import type { ProcessPool } from '../../engine/parent/pool/process-pool.ts';
import { judgeScenario, type GradedScenario } from '../../engine/parent/score/score.ts';
import { findKillingRule, listInconclusive } from '../../programs/run-mutant.ts';
import { chooseSeeds } from '../../engine/parent/score/run-scenarios.ts';
import { UsageError } from '../../util/usage-error.ts';
import type { Lab } from '../../labs/index.ts';
import type { Mutation } from './find-mutations.ts';
import type { ProbedRun } from './find-reach.ts';
import type { Kill, Survival } from './records.ts';

/**
 * The first few scenarios that execute a mutated line get a higher priority, because they were
 * probably written to test that line.
 */
const FIRST_SCENARIOS = 3;

/** A killed mutant's location, and the scenario that killed it. */
export type EarlierKill = Pick<Mutation, 'file' | 'scope'> & Pick<Kill, 'by'>;

/** Lists the runs that reach a mutation, ordered by estimated chance of a kill per CPU time. */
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
  { entry }: ProbedRun,
  choice: Pick<RunTask, 'seeds'>,
): Promise<{ readonly row: GradedScenario; readonly witnessed: readonly string[] }> {
  const cheap = { minSeeds: 1, keepGoing: false, rerunRate: 0, tailSize: 1, studentLabs: [] };
  const outcome = await workers.run(
    { code },
    { type: 'run', scenario: entry.id, ...choice, ...cheap },
  );
  if (outcome.kind === 'broken' || outcome.kind === 'refused')
    throw new UsageError(`A mutant cannot be run in ${entry.id}: ${outcome.error}`);
  const row = judgeScenario(entry, choice.seeds, choice.seeds.length > 1, outcome, () => [], 1);
  return { row, witnessed: outcome.kind === 'result' ? outcome.result.witnessed : [] };
}

function toKill(row: GradedScenario, { seed }: ProbedRun): Kill | undefined {
  const rule = findKillingRule(row);
  if (rule === undefined) return undefined;
  return { by: row.id, seed: row.failure?.seed?.number ?? seed.number, rule };
}

/**
 * Finds the first run in which the mutant violates a rule or exceeds a time or memory limit. If
 * there is no such run, looks for a scenario that fails for another reason, unless the caller
 * already passed one as `known`.
 */
export async function findKiller(
  trial: Trial,
  code: string,
  runs: readonly ProbedRun[],
  known?: Survival['inconclusive'],
): Promise<{ readonly kill?: Kill } & Pick<Survival, 'inconclusive'>> {
  let inconclusive = known;
  const missingWitness: ProbedRun[] = [];
  for (const run of runs) {
    const { row, witnessed } = await runSeeds(trial, code, run, { seeds: [run.seed] });
    const kill = toKill(row, run);
    if (kill) return { kill };
    inconclusive ??= listInconclusive([row])[0];
    if (run.witnessed.some((name) => !witnessed.includes(name))) missingWitness.push(run);
  }
  // Finally, grade the scenarios in which the mutant missed a coverage condition. They go last
  // because each one may have to run all of its spare seeds.
  for (const run of missingWitness) {
    if (inconclusive) break;
    const choice = chooseSeeds(run.entry, { target: { lab: trial.lab }, seedKey: trial.salt });
    const { row } = await runSeeds(trial, code, run, choice);
    const kill = toKill(row, run);
    if (kill) return { kill };
    [inconclusive] = listInconclusive([row]);
  }
  return { inconclusive };
}
