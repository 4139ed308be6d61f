/** Decides what a grading run adds to the student's history. The CLI and the editor store it. */
import type { Lab } from '../../kit/manifest.ts';
import type { SuiteEntry } from '../../engine/parent/scenarios/choose-scenarios.ts';
import type { Grade } from '../../engine/parent/score/grade-result.ts';
import type { RowState } from '../../engine/parent/score/remaining-rows.ts';
import {
  stepProgress,
  type GradedScenario,
  type StepProgress,
} from '../../engine/parent/score/score.ts';

type FindVerdict = (id: string) => string | undefined;

/** Lists the scenario results to record, skipping scenarios that couldn't run (`broken`). */
export function listRowsToRecord(
  { rows, buildErrors, stopped }: Grade,
  findPreviousVerdict: FindVerdict,
  hasDefaultSeeds: boolean,
): GradedScenario[] {
  if (buildErrors || stopped) return [];
  // With non-default seeds, always record a failure, but never let a pass overwrite a failure.
  const hasFailed = (id: string): boolean =>
    !['pass', 'not-started', undefined].includes(findPreviousVerdict(id));
  return rows.filter(
    ({ id, verdict }) =>
      verdict !== 'broken' && (verdict !== 'pass' || hasDefaultSeeds || !hasFailed(id)),
  );
}

/**
 * Returns the step results to record. One failing scenario makes a step incomplete, but a step is
 * complete only if all its scenarios have passed, in this grading run or in earlier ones.
 */
export function listStepsToRecord(
  { lab, rows }: Pick<Grade, 'lab' | 'rows'>,
  suite: readonly SuiteEntry[],
  findLatestVerdict: FindVerdict,
): StepProgress[] {
  const isComplete = (step: string): boolean =>
    suite
      .filter(({ part, scenario }) => step.startsWith(part.id) && scenario.steps.includes(step))
      .every(({ id }) => findLatestVerdict(id) === 'pass');
  return stepProgress(lab, rows).filter(({ step, done }) => !done || isComplete(step));
}

/**
 * Returns a step's new state, or undefined if it's unchanged. A step that was once complete becomes
 * `broken` if it fails again, or `unwritten` if it's back to a `todo`.
 */
export function findNewStepState(
  savedStates: ReadonlyMap<string, string>,
  { step, done, isUnwritten }: StepProgress,
): 'complete' | 'unwritten' | 'broken' | undefined {
  const state = done ? 'complete' : isUnwritten ? 'unwritten' : 'broken';
  const hasChanged = savedStates.get(step) !== state && (done || savedStates.has(step));
  return done !== undefined && hasChanged ? state : undefined;
}

/**
 * Returns which faults each part's program claims to survive. For example, the key "A restart" maps
 * to true if the program for part A claims to survive restarts.
 */
export function listClaims(lab: Lab, rows: readonly RowState[]): ReadonlyMap<string, boolean> {
  const steps = lab.parts.flatMap((part) => part.steps);
  const claimed = new Map<string, boolean>();
  for (const { steps: ids, verdict, unclaimed } of rows) {
    if (verdict === 'broken' || (verdict === 'not-started' && !unclaimed)) continue;
    const { id = '', claims = [] } = steps.find((step) => step.id === ids[0]) ?? {};
    for (const fault of claims)
      claimed.set(`${id.charAt(0)} ${fault}`, !unclaimed?.faults.includes(fault));
  }
  return claimed;
}
