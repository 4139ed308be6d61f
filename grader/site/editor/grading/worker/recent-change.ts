import { selectChangedCode } from '../../../../engine/parent/evidence/code-excerpts.ts';
import type { InvolvedFunction } from '../../../../engine/parent/explain/involved-functions.ts';
import type { Grade } from '../../../../engine/parent/score/grade-result.ts';
import { shownRun } from '../../../../engine/parent/score/shown-run.ts';
import { compareWithLastPass, type SavedVersion } from '../../../../practice/progress/last-pass.ts';
import type { StartEvidence } from '../../../../practice/progress/untouched-steps.ts';
import type { FailedStep } from '../../../../practice/saved/grade-reports.ts';

/** Finds a function that ran in a failure, and has changed since the student's last pass. */
export function findRecentChange(
  { rows }: Grade,
  failed: FailedStep | undefined,
  versions: readonly SavedVersion[],
  evidence: StartEvidence,
): InvolvedFunction | undefined {
  const { failure, steps = [] } = rows.find(({ id }) => id === failed?.scenario) ?? {};
  // If the bug may be in an earlier step or lab, recent edits would only distract.
  if (!failure || failure.mayDependOnBase || failed?.earlierStep !== undefined) return undefined;
  const recording = failure.recordings?.[failure.shrunkRun ? 'shrunkRun' : 'trace'];
  const violation = shownRun(failure)?.violation;
  if (!recording || !violation) return undefined;
  const changes = compareWithLastPass(versions, evidence)(steps[0] ?? '');
  return changes && selectChangedCode(recording, violation, changes)?.runs[0];
}
