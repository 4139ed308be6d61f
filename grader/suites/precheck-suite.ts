/** The quick check that `class`, `init` and `gradescope` run before they use a suite. */
import { UsageError } from '../util/usage-error.ts';
import { finishGrade, grade, type GradeOptions } from '../engine/parent/grade.ts';
import { chooseSeeds } from '../engine/parent/score/run-scenarios.ts';
import type { GradedScenario } from '../engine/parent/score/score.ts';
import { quoteForShell } from '../util/quote-for-shell.ts';
import { displayPath } from '../course/paths.ts';
import type { GradeTarget } from '../kit/manifest.ts';
import { describeSuiteFailure } from './suite-mistakes.ts';
import { openSuiteAuditor, openSuitePool, type CustomSuite } from './load-suite.ts';
import { findUntrackedInputs } from './outside-inputs.ts';
import { findReferenceEntry } from './references.ts';
import type { SuiteEntry } from '../engine/parent/scenarios/suite.ts';
import { findRepeatedIds } from './suite-warnings.ts';
import { formatUnmatched, NameWatcher } from './unmatched-names.ts';

type PrecheckOptions = Pick<GradeOptions, 'seeds' | 'salt' | 'seedKey' | 'only' | 'jobs'> & {
  /** What will be graded; by default, the whole lab. */
  readonly targets?: readonly GradeTarget[];
  /**
   * If true, a scenario that throws or a reference solution that doesn't build is an error.
   * Otherwise, these are only warnings.
   */
  readonly rejectsBroken?: boolean;
};

function chooseEntries({ lab, entries }: CustomSuite, options: PrecheckOptions): SuiteEntry[] {
  const { targets = [{ lab }], only } = options;
  const names = targets.flatMap(
    ({ pieces, step, part }) => pieces ?? step ?? part?.id ?? lab.parts.map(({ id }) => id),
  );
  return entries
    .filter(({ id, isBuiltIn }) => !isBuiltIn && [only ?? id].flat().includes(id))
    .filter(({ part, scenario }) => [part.id, ...scenario.steps].some((id) => names.includes(id)));
}

/** Returns an error message for each nondeterministic custom scenario, by ID. */
export async function findNondeterministic(
  suite: CustomSuite,
  options: PrecheckOptions = {},
): Promise<Map<string, string>> {
  const problems = new Map<string, string>();
  const auditor = openSuiteAuditor(suite);
  try {
    for (const entry of chooseEntries(suite, options).filter(({ loadError }) => !loadError)) {
      const { seeds, minSeeds } = chooseSeeds(entry, { ...options, target: { lab: suite.lab } });
      const problem = await auditor.findNondeterminism(entry.id, seeds.slice(0, minSeeds));
      if (problem !== undefined) problems.set(entry.id, problem);
    }
    return problems;
  } finally {
    auditor.end();
  }
}

function rejectIfAny(problems: readonly string[]): void {
  if (problems.length === 0) return;
  throw new UsageError(['The suite has an error, so nothing was written.', ...problems].join('\n'));
}

/**
 * Runs a suite's own scenarios on its reference program. If the program fails one, that's only a
 * warning, because the instructor may have changed the assignment without providing a reference.
 * @returns the warnings to print
 * @throws UsageError if a scenario is nondeterministic or the suite's code hangs. With
 *   `rejectsBroken`, it also throws if a scenario can't be graded or the reference doesn't build.
 * @throws GraderFault if the grader itself fails
 */
export async function precheckSuite(
  suite: CustomSuite,
  options: PrecheckOptions = {},
): Promise<string[]> {
  const { lab, folder } = suite;
  const only = chooseEntries(suite, options).map(({ id }) => id);
  const entry = findReferenceEntry(suite);
  const warnings = [...findRepeatedIds(suite), ...(await findUntrackedInputs(suite))].map(
    (warning) => `! ${warning}`,
  );
  if (only.length === 0) return warnings;
  if (entry === undefined)
    return [...warnings, "! The suite wasn't checked, because its reference program is missing."];
  rejectIfAny([...(await findNondeterministic(suite, options)).values()]);
  const { seeds, salt, seedKey, jobs, rejectsBroken } = options;
  const pool = openSuitePool(suite, jobs);
  const names = new NameWatcher();
  const runner = names.wrap(pool.workers);
  const { rows, buildErrors } = await finishGrade(
    grade({ target: { lab }, entry, only, seeds, salt, seedKey }, { ...pool, runner }),
  ).finally(() => pool.workers.end());
  if (buildErrors) {
    const problem = `The suite's reference program doesn't build: ${buildErrors.join(' ')}`;
    if (rejectsBroken) rejectIfAny([problem]);
    return [...warnings, `! ${problem}`];
  }
  const describe = (row: GradedScenario): string => describeSuiteFailure(folder, row);
  const failed = rows.filter(({ verdict }) => verdict !== 'pass');
  const isFatal = ({ verdict, failure }: GradedScenario): boolean =>
    failure?.isSuiteError ?? (rejectsBroken === true && verdict === 'broken');
  rejectIfAny(failed.filter(isFatal).map(describe));
  warnings.push(...names.listUnknownNodes(only).map((name) => `! ${formatUnmatched(name)}`));
  if (failed.length === 0) return warnings;
  return [
    ...warnings,
    ...failed.map((row) => `! The reference program doesn't pass ${row.id}. ${describe(row)}`),
    `  For details, run: npm run suite check ${quoteForShell(displayPath(folder) || '.')}`,
  ];
}
