import type { Grade } from './grade-result.ts';

/**
 * Whether a passing version is only an attempt at the next step: its old steps still pass, but its
 * grading run failed and completed nothing new. A report doesn't count that as the last pass.
 */
export const isAttempt = (
  { rows }: Pick<Grade, 'rows'>,
  stepsBefore: readonly string[],
  stepsAfter: readonly string[],
): boolean =>
  rows.some(({ verdict }) => verdict !== 'pass') &&
  stepsAfter.every((step) => stepsBefore.includes(step));
