import type { Part } from '../../kit/manifest.ts';
import type { Submission } from '../programs/submission.ts';
import type { ResultRow } from './score.ts';

/**
 * Adds the reason why a scenario of an independent (standalone, optional) part is `not-started`:
 * the starter code is unedited, or the program's *claim*, the list of faults that it says it
 * survives, omits one that the step needs. If both are true, the row points to the first step.
 */
export function addNotStartedReason(row: ResultRow, part: Part, submission: Submission): ResultRow {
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
  // The file may only re-export the claim from a different file.
  const hasClaim = /^[^/*\n]*\bsurvives\b/m.test(text);
  return { ...baseRow, unclaimed: { ...unclaimed, ...(hasClaim && { file }) } };
}
