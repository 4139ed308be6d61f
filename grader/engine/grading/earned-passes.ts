/** Tracks which version of the code passed each scenario. A stamp is a hash of that code. */
import type { GradeTarget, Lab, Part } from '../../kit/manifest.ts';
import { countDefaultSeeds, type SuiteEntry } from '../suites/choose-scenarios.ts';
import type { Grade } from './grade-result.ts';
import { isPassed } from './part-state.ts';
import { computeLabStatus } from './lab-status.ts';

/** For each scenario (or step), the stamp of the code that last passed it. */
export type Stamps = ReadonlyMap<string, string>;

/** Replaces a scenario's stamp after a failure. */
export const NO_STAMP = '-';

/** Lists the stamps to record after grading. A pass with fewer seeds than the default gets none. */
export function listNewStamps(
  { lab, rows, buildErrors, stopped }: Grade,
  suite: readonly SuiteEntry[],
  stamp: string,
): [scenario: string, stamp: string][] {
  if (buildErrors || stopped) return [];
  return suite.flatMap(({ id, scenario }): [string, string][] => {
    const row = rows.find((result) => result.id === id);
    if (!row || row.verdict === 'broken') return []; // `broken`: the scenario couldn't run.
    if (!isPassed(row)) return [[id, NO_STAMP]];
    return row.seeds.asked >= countDefaultSeeds(lab, scenario) ? [[id, stamp]] : [];
  });
}

const listScenarios = (suite: readonly SuiteEntry[], step: string): string[] =>
  suite
    .filter(({ part, scenario }) => step.startsWith(part.id) && scenario.steps.includes(step))
    .map(({ id }) => id);

const listSteps = ({ parts }: Lab): string[] =>
  parts.flatMap(({ steps }) => steps.map(({ id }) => id));

/** Maps each step to the stamp that all its scenarios passed with, if they share one. */
export const findStepStamps = (lab: Lab, suite: readonly SuiteEntry[], stamps: Stamps): Stamps =>
  new Map(
    listSteps(lab).flatMap((step) => {
      const [first = NO_STAMP, ...others] = listScenarios(suite, step).map(
        (id) => stamps.get(id) ?? NO_STAMP,
      );
      return first !== NO_STAMP && others.every((other) => other === first) ? [[step, first]] : [];
    }),
  );

/** A lab's recorded progress. `stamp` is the stamp of the current code. */
export type PassHistory = {
  readonly suite: readonly SuiteEntry[];
  /** The steps that were complete at some point. */
  readonly record: ReadonlyMap<string, string>;
  readonly stamps: Stamps;
  readonly stamp: string;
};

/** Lists the steps that were complete at some point but that the current code hasn't passed. */
export function listOutdatedSteps(lab: Lab, passes: PassHistory): string[] {
  const { suite, record, stamps, stamp } = passes;
  const stepStamps = findStepStamps(lab, suite, stamps);
  return listSteps(lab).filter((step) => record.has(step) && stepStamps.get(step) !== stamp);
}

/** Earlier steps to grade again, and their scenarios that the current code hasn't passed. */
export type Recheck = { readonly steps: readonly string[]; readonly scenarios: readonly string[] };

/**
 * Chooses what else to grade after a step or a part has passed: the earlier steps that passed with
 * older code, and the required ones that failed last time and may have been fixed since.
 */
export function planRecheck(
  { rows, stopped }: Grade,
  { lab, part, step = part?.steps[0]?.id }: GradeTarget,
  passes: PassHistory,
): Recheck | undefined {
  if (step === undefined || stopped || !rows.every(isPassed)) return undefined;
  const outdated = listOutdatedSteps(lab, passes);
  // Challenges and independent parts are optional.
  const required = lab.parts.filter(({ challenge, independent }) => !challenge && !independent);
  const failedLastTime = (stepId: string): boolean =>
    required.some(({ id }) => stepId.startsWith(id)) &&
    listScenarios(passes.suite, stepId).some((id) => passes.stamps.get(id) === NO_STAMP);
  const steps = listSteps(lab).filter(
    (stepId) => stepId < step && (outdated.includes(stepId) || failedLastTime(stepId)),
  );
  const candidates = new Set(steps.flatMap((stepId) => listScenarios(passes.suite, stepId)));
  const scenarios = [...candidates].filter((id) => passes.stamps.get(id) !== passes.stamp);
  return scenarios.length > 0 ? { steps, scenarios } : undefined;
}

/** A part that the current code passes in full. `isNew` if it didn't before this grading run. */
export type PassingPart = { readonly part: Part; readonly isNew: boolean };

export function listPassingParts(
  { parts }: Grade,
  [before, after]: readonly [Stamps, Stamps],
  stamp: string,
): PassingPart[] {
  const passesAll = ({ scenarios }: Part, stamps: Stamps): boolean =>
    scenarios.every((id) => stamps.get(id) === stamp);
  return parts
    .filter(({ part }) => passesAll(part, after))
    .map(({ part }) => ({ part, isNew: !passesAll(part, before) }));
}

/**
 * Returns the IDs of the passing parts to test with extra seeds (the *second look*). While the
 * student is in the middle of a step, only parts that were just `completed` qualify. Otherwise
 * every edit would retest all the finished parts.
 */
export function chooseSecondLookParts(
  graded: Pick<Grade, 'lab' | 'rows'> & { target: GradeTarget; completed: readonly Part[] },
  passingParts: readonly PassingPart[],
): string[] {
  const { next } = computeLabStatus(graded);
  const hasUnfinishedStep = (next?.lastResult ?? 'pass') !== 'pass';
  return (graded.target.part ? [graded.target.part] : graded.lab.parts)
    .filter((part) => passingParts.some((entry) => entry.part === part))
    .filter((part) => !hasUnfinishedStep || graded.completed.includes(part))
    .map(({ id }) => id);
}
