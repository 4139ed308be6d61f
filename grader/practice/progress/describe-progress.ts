import type { Grade } from '../../engine/parent/score/grade-result.ts';
import type { GradingHistory } from '../../engine/parent/score/lab-status.ts';
import type { GradeTarget, Part } from '../../kit/manifest.ts';
import { applyToCode, type LabHistory } from './lab-history.ts';
import {
  listCompletedParts,
  listFailingSteps,
  listPassingParts,
  planRecheck,
  type PassingPart,
  type Recheck,
} from './pass-history.ts';
import type { GradeFacts } from './record-grade.ts';

/** What a report says about the student's progress. `FinishedGrade` explains the fields. */
export type GradeProgress = Omit<GradingHistory, 'lab' | 'rows'> & {
  readonly failingSteps: readonly string[];
  readonly green: readonly PassingPart[];
  readonly completed: readonly Part[];
  readonly recheck?: Recheck;
};

/**
 * Compares the history before and after a grade.
 * @param target what was graded, unless the student chose single scenarios
 */
export function describeProgress(
  grade: Grade,
  { before, after }: { readonly before: LabHistory; readonly after: LabHistory },
  { suite, codeHash }: Pick<GradeFacts, 'suite' | 'codeHash'>,
  target: GradeTarget | undefined,
): GradeProgress {
  const { lab, rows: _, ...standing } = applyToCode(grade.lab, after, codeHash);
  const { outdatedSteps = [], verdicts = new Map<string, string>() } = standing;
  const green = listPassingParts(grade, [before.passes, after.passes], codeHash);
  const known = { suite, outdatedSteps, hashes: after.passes, codeHash };
  const recheck = target && planRecheck(grade, target, known);
  return {
    ...standing,
    failingSteps: listFailingSteps(lab, suite, verdicts),
    green,
    completed: listCompletedParts(green, before.passes),
    ...(recheck && { recheck }),
  };
}
