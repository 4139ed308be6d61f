import type { GradeTarget, Lab, Part } from '../../kit/manifest.ts';
import type { Scenario } from '../../kit/scenario.ts';
import { UsageError } from '../base/usage-error.ts';

/** A scenario with its place in the manifest. */
export type SuiteEntry = {
  readonly id: string;
  readonly part: Part;
  readonly scenario: Scenario;
  readonly file: string;
  /** The same as a report names it. */
  readonly shownFile?: string;
  /** A scenario of the course, in a suite that extends it. */
  readonly isBuiltIn?: true;
  /** Why its file cannot be used: the rest of the suite is graded all the same. */
  readonly loadError?: string;
};

/** The seeds that a scenario is run with in a whole grade. */
export const usualSeeds = (lab: Lab, { seeds, shape }: Scenario): number =>
  seeds ?? lab.seeds[shape];

/** Those of a suite that a target and `--only` choose. @throws UsageError */
export function chooseScenarios(
  suite: readonly SuiteEntry[],
  { lab, part, step }: GradeTarget,
  only: string | readonly string[] | undefined,
): SuiteEntry[] {
  const ids = only === undefined ? undefined : [only].flat();
  const chosen = suite.filter(
    (entry) =>
      (part === undefined || entry.part === part) &&
      (step === undefined || entry.scenario.steps.includes(step)) &&
      (ids?.includes(entry.id) ?? true),
  );
  if (chosen.length === 0) {
    const name = `${lab.id}${part?.id.toLowerCase()}`;
    throw new UsageError(
      ids
        ? `${ids.join(', ')} does not belong to what was asked for.`
        : `No scenario shows step ${step} alone; grade the part: ${name}.`,
    );
  }
  return chosen;
}

/** Those that several targets choose. */
export const chooseAllScenarios = (
  suite: readonly SuiteEntry[],
  targets: readonly GradeTarget[],
): readonly SuiteEntry[] => [
  ...new Set(targets.flatMap((target) => chooseScenarios(suite, target, undefined))),
];
