import type { Part } from '../../../kit/manifest.ts';
import type { Submission } from '../submission/submission.ts';
import type { GradedScenario as Result } from './score.ts';

/**
 * Records in a result why the scenario counts as `not-started`. This applies only to independent
 * parts, which are optional and can be done in any order. The first reason that holds is used:
 * 1. The part's starter code is unedited. The result then points to the part's first step.
 * 2. The step tests an `unclaimed` fault: one missing from the program's exported `survives` list.
 */
export function addNotStartedReason(result: Result, part: Part, submission: Submission): Result {
  if (result.verdict !== 'not-started' || !part.independent) return result;
  const isEdited = submission.isEdited(part);
  const { unclaimed, ...rest } = result;
  if (isEdited === false)
    return {
      ...rest,
      isEdited,
      failure: { places: [], ...result.failure, step: part.steps[0]?.id ?? '' },
    };
  const baseResult = { ...rest, ...(isEdited && { isEdited }) };
  if (!unclaimed) return baseResult;
  const { file, text } = submission.readFile(part.files[0] ?? '');
  // Name the file only if it mentions `survives`, which might be declared in a different file.
  const declaresSurvives = /^[^/*\n]*\bsurvives\b/m.test(text);
  return { ...baseResult, unclaimed: { ...unclaimed, ...(declaresSurvives && { file }) } };
}
