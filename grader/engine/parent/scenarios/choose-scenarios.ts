import type { GradeTarget, Lab, Part } from '../../../kit/manifest.ts';
import type { Scenario } from '../../../kit/scenario.ts';
import { UsageError } from '../../../util/usage-error.ts';

export type SuiteEntry = {
  readonly id: string;
  readonly part: Part;
  readonly scenario: Scenario;
  readonly file: string;
  /** The path of `file` as a report shows it. */
  readonly shownFile?: string;
  /** Set if this is a built-in scenario that a custom suite inherits from the course. */
  readonly isBuiltIn?: true;
  /** Marks a suite's own scenario, which students may not have. */
  readonly isCustom?: true;
  /** Why the scenario's file failed to load. The rest of the suite is still graded. */
  readonly loadError?: string;
};

export const countDefaultSeeds = (lab: Lab, { seeds, shape }: Scenario): number =>
  seeds ?? lab.seeds[shape];

/** Splits a sum into its parts and steps. Any other target is its own only piece. */
export function listPieces(target: GradeTarget): GradeTarget[] {
  const { lab, pieces } = target;
  if (!pieces) return [target];
  return lab.parts.flatMap((part) =>
    pieces
      .filter((id) => id.startsWith(part.id))
      .map((id) => ({ lab, part, ...(id !== part.id && { step: id }) })),
  );
}

/** Returns the scenarios that a target and `--only` select. @throws UsageError if none */
export function chooseScenarios(
  suite: readonly SuiteEntry[],
  target: GradeTarget,
  only: string | readonly string[] | undefined,
): SuiteEntry[] {
  const { lab, part, step, pieces } = target;
  const candidates = pieces ? chooseAllScenarios(suite, listPieces(target)) : suite;
  const ids = only === undefined ? undefined : [only].flat();
  const chosen = suite.filter(
    (entry) =>
      candidates.includes(entry) &&
      (part === undefined || entry.part === part) &&
      (step === undefined || entry.scenario.steps.includes(step)) &&
      (ids?.includes(entry.id) ?? true),
  );
  if (chosen.length === 0) {
    const name = `${lab.id}${part?.id.toLowerCase() ?? ''}`;
    if (!ids && step === undefined)
      throw new UsageError(`${name} has no scenarios. List them under scenarios in lab.ts.`);
    throw new UsageError(
      ids
        ? `${ids.join(', ')} isn't in the selected lab, part or step.`
        : `No scenario tests step ${step} alone. Grade the whole part: ${name}.`,
    );
  }
  return chosen;
}

export const chooseAllScenarios = (
  suite: readonly SuiteEntry[],
  targets: readonly GradeTarget[],
): readonly SuiteEntry[] => [
  ...new Set(targets.flatMap((target) => chooseScenarios(suite, target, undefined))),
];
