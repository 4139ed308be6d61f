/** Predicates that describe a program's progress on a scenario or on a part of a lab. */
import type { Part } from '../../../kit/manifest.ts';
import type { Grade } from './grade-result.ts';
import type { PartScore, GradedScenario } from './score.ts';

type Judged = Pick<GradedScenario, 'verdict'>;

export const isPassed = ({ verdict }: Judged): boolean => verdict === 'pass';
export const isNotStarted = ({ verdict }: Judged): boolean => verdict === 'not-started';
export const hasFailed = (row: Judged): boolean => !isPassed(row) && !isNotStarted(row);

/** Whether a step might pass on other earlier labs, in which case no edit may have broken it. */
export function dependsOnBase(rows: readonly GradedScenario[], step: string): boolean {
  const failed = rows.filter((row) => hasFailed(row) && row.steps.includes(step));
  return failed.length > 0 && failed.every(({ failure }) => failure?.mayDependOnBase);
}

const lacksFirstStep = ({ part, rows }: PartScore): boolean =>
  rows.some((row) => isNotStarted(row) && row.failure?.step === part.steps[0]?.id);

/**
 * Whether a part fails just because it isn't implemented yet. We assume so if none of its scenarios
 * pass, and the part is a challenge that may not have been started, follows an incomplete part, or
 * has a `todo` in its first step. Always false for the first graded part, and for independent
 * parts, which can be done in any order.
 */
export function isUnimplementedPart(score: PartScore, parts: readonly PartScore[]): boolean {
  if (score.part.independent) return false;
  const previous = parts[parts.indexOf(score) - 1];
  // The check needs complete results for both parts, with no skipped or hidden scenarios.
  const isFullyGraded = ({ part, rows }: PartScore): boolean =>
    rows.length === part.scenarios.length;
  if (!previous || !isFullyGraded(previous) || !isFullyGraded(score) || score.rows.some(isPassed))
    return false;
  const isUntriedChallenge =
    score.part.challenge === true && !score.rows.some((row) => row.isStarted);
  return isUntriedChallenge || !isComplete(previous) || lacksFirstStep(score);
}

export const listUnimplementedParts = (parts: readonly PartScore[]): ReadonlySet<string> =>
  new Set(parts.filter((score) => isUnimplementedPart(score, parts)).map(({ part }) => part.id));

/** Whether a scenario failed in a part that the student has started. */
export const hasFailureToFix = (parts: readonly PartScore[]): boolean =>
  parts.some((one) => !isUnimplementedPart(one, parts) && one.rows.some(hasFailed));

/** Whether hangs ended grading before this part had a score. */
export const isUnfinished = (
  { id }: Part,
  { unfinished = [] }: Pick<Grade, 'unfinished'>,
): boolean => unfinished.some(({ part }) => part === id);

/** Whether hangs ended grading before the total was known. Challenges aren't part of the total. */
export const lacksTotal = (grade: Grade): boolean =>
  grade.lab.parts.some((part) => !part.challenge && isUnfinished(part, grade));

/** Whether every scenario of a part was graded and passed. */
export const isComplete = ({ part, rows }: PartScore): boolean =>
  rows.filter(isPassed).length === part.scenarios.length;
