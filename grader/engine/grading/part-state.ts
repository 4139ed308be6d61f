/** Predicates for a program's progress on a scenario or a part. */
import type { PartScore, ResultRow } from './score.ts';

export const isPassed = ({ verdict }: ResultRow): boolean => verdict === 'pass';
export const isUntouched = ({ verdict }: ResultRow): boolean => verdict === 'not-started';
export const hasFailed = (row: ResultRow): boolean => !isPassed(row) && !isUntouched(row);

const lacksFirstStep = ({ part, rows }: PartScore): boolean =>
  rows.some((row) => isUntouched(row) && row.failure?.step === part.steps[0]?.id);

/**
 * Whether a part's failures mean only that it isn't implemented yet: none of its scenarios pass,
 * and it's a challenge, follows an incomplete part, or still has a `todo` in its first step.
 */
export function isStillToCome(one: PartScore, parts: readonly PartScore[]): boolean {
  if (one.part.independent) return false;
  const before = parts[parts.indexOf(one) - 1];
  // We can't tell if either part was only partly graded or has hidden scenarios.
  const isWhole = ({ part, rows }: PartScore): boolean => rows.length === part.scenarios.length;
  if (!before || !isWhole(before) || !isWhole(one) || one.rows.some(isPassed)) return false;
  return one.part.challenge === true || !isComplete(before) || lacksFirstStep(one);
}

/** Returns the IDs of the parts for which `isStillToCome` holds. */
export const listPartsToCome = (parts: readonly PartScore[]): ReadonlySet<string> =>
  new Set(parts.filter((one) => isStillToCome(one, parts)).map(({ part }) => part.id));

/** Whether every scenario of a part was graded and passed. */
export const isComplete = ({ part, rows }: PartScore): boolean =>
  rows.filter(isPassed).length === part.scenarios.length;
