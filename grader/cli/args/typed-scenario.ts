/** Resolves a scenario ID from the command line, so that all commands know the same scenarios. */
import { UsageError } from '../../util/usage-error.ts';
import { formatCommand } from '../../course/format-command.ts';
import { studentEntry } from '../../course/paths.ts';
import { findCurrentLab } from '../../practice/saved/grade-reports.ts';
import { readSecondLookSeeds } from '../../practice/saved/saved-failures.ts';
import { allScenarioIds, findPartOfScenario } from '../../kit/manifest.ts';
import { LABS, scenarioIds, type Lab } from '../../labs/index.ts';
import { didYouMean } from './did-you-mean.ts';

export type TypedScenario = {
  readonly id: string;
  readonly lab: Lab;
  /** `omitted` is a built-in scenario with points that the suite in use leaves out. */
  readonly kind: 'graded' | 'omitted' | 'unscored';
};

/**
 * Looks for a scenario in `labs`, and then among the built-in ones. If suites for several labs use
 * the same ID, prefers the most recently graded lab.
 */
export function findScenario(id: string, labs: readonly Lab[] = LABS): TypedScenario | undefined {
  const matches = labs.filter((lab) => scenarioIds(lab).includes(id));
  const graded = matches.length > 1 ? (findCurrentLab(matches) ?? matches[0]) : matches[0];
  if (graded) return { id, lab: graded, kind: 'graded' };
  const lab = LABS.find((builtIn) => findPartOfScenario(builtIn, id));
  return lab && { id, lab, kind: scenarioIds(lab).includes(id) ? 'omitted' : 'unscored' };
}

/** Lists the IDs to suggest after a typo. */
export const listScenarioIds = (labs: readonly Lab[] = LABS): string[] =>
  labs.flatMap(allScenarioIds);

export const describeUnknownScenario = (id: string, labs: readonly Lab[] = LABS): string =>
  `There is no scenario "${id}".${didYouMean(id, listScenarioIds(labs))}`;

/** Says how to run an unscored scenario, on the seed that failed in a second look, if any. */
export function describeUnscored({ id, lab }: TypedScenario): string {
  const seed = readSecondLookSeeds({ lab, entry: studentEntry(lab), base: undefined })[id];
  const flags = seed === undefined ? '' : `--seed ${seed}`;
  const command = formatCommand(`replay ${id}`, flags);
  return `${id} isn't scored, so grading leaves it out. To run it: ${command}`;
}

/** @throws UsageError that names the scenario's lab or the closest ID, or else lists all IDs */
export function assertScenarioExists(lab: Lab, id: string): void {
  if (findPartOfScenario(lab, id)) return;
  const owner = findScenario(id)?.lab;
  const ids = listScenarioIds([lab]);
  const advice =
    owner && owner.id !== lab.id
      ? ` It belongs to ${owner.id}.`
      : didYouMean(id, ids) || ` Available: ${ids.join(', ')}.`;
  throw new UsageError(`${lab.id} has no scenario "${id}".${advice}`);
}

/** Like `assertScenarioExists`, but also rejects an unscored scenario. @throws UsageError */
export function assertScenarioIsGraded(lab: Lab, id: string): void {
  const scenario = findScenario(id, [lab]);
  if (scenario?.kind === 'unscored') throw new UsageError(describeUnscored(scenario));
  assertScenarioExists(lab, id);
}
