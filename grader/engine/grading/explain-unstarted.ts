import type { Part } from '../../kit/manifest.ts';
import type { Submission } from '../programs/submission.ts';
import type { ResultRow } from './score.ts';

/**
 * Says why a scenario of an independent part is not started. A skeleton claims nothing, but what it
 * lacks is its first step.
 */
export function explainUnstarted(row: ResultRow, part: Part, submission: Submission): ResultRow {
  if (row.verdict !== 'not-started' || !part.independent) return row;
  const isEdited = submission.isEdited(part);
  const { unclaimed, ...rest } = row;
  if (isEdited === false)
    return {
      ...rest,
      isEdited,
      failure: { places: [], ...row.failure, step: part.steps[0]?.id ?? '' },
    };
  const known = { ...rest, ...(isEdited && { isEdited }) };
  if (!unclaimed) return known;
  const { file, text } = submission.readFile(part.files[0] ?? '');
  // The file may only pass on what another one exports.
  const hasClaim = /^[^/*\n]*\bsurvives\b/m.test(text);
  return { ...known, unclaimed: { ...unclaimed, ...(hasClaim && { file }) } };
}
