import type { Part } from '../../kit/manifest.ts';
import type { Submission } from '../programs/submission.ts';
import type { GradedScenario as Row } from './score.ts';

/**
 * Adds to a scenario's result (`row`) why it is `not-started`. This applies only to independent
 * parts, which are optional and can be done in any order. The first reason that holds is used:
 * 1. The part's starter code is unedited. The result then points to the part's first step.
 * 2. The step tests a fault that the program doesn't declare in `survives` (it is `unclaimed`).
 */
export function addNotStartedReason(row: Row, part: Part, submission: Submission): Row {
  if (row.verdict !== 'not-started' || !part.independent) return row;
  const isEdited = submission.isEdited(part);
  const { unclaimed, ...rest } = row;
  if (isEdited === false)
    return {
      ...rest,
      isEdited,
      failure: { places: [], ...row.failure, step: part.steps[0]?.id ?? '' },
    };
  const baseRow = { ...rest, ...(isEdited && { isEdited }) };
  if (!unclaimed) return baseRow;
  const { file, text } = submission.readFile(part.files[0] ?? '');
  // The file may only re-export `survives` from a different file.
  const declaresSurvives = /^[^/*\n]*\bsurvives\b/m.test(text);
  return { ...baseRow, unclaimed: { ...unclaimed, ...(declaresSurvives && { file }) } };
}
