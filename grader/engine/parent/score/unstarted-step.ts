/**
 * Tells whether a failing step hasn't been started, or has a bug. Most steps extend code that
 * already runs, so both fail their scenarios. A step has been started if the student has removed
 * any of its `todo` calls. Otherwise we guess from their history. The guess only chooses the
 * report's length: the short report still says what fails.
 */
import type { GradeTarget, Lab } from '../../../kit/manifest.ts';
import type { Grade } from './grade-result.ts';
import { hasFailed, isPassed } from './part-state.ts';
import type { GradedScenario } from './score.ts';

/** Lists the steps that build on each other. In an independent part, a claim starts a step. */
export const listSteps = ({ parts, ungradedSteps = [] }: Lab): string[] =>
  parts
    .flatMap(({ steps, independent }) => (independent ? [] : steps.map(({ id }) => id)))
    .filter((id) => !ungradedSteps.includes(id));

export type UntouchedSteps = {
  /** The steps that were complete at some point. */
  readonly record: ReadonlyMap<string, 'complete' | 'broken'>;
  /** The steps that count as not started if they turn out to be the first that fails. */
  readonly steps: readonly string[];
  /** The IDs of the challenges that the student has certainly started. */
  readonly startedChallenges?: readonly string[];
};

/** Marks the rows of started challenges, so that a report explains their failures. */
export const markStartedChallenges = (
  rows: readonly GradedScenario[],
  untouched: UntouchedSteps | undefined,
): GradedScenario[] =>
  rows.map((row) =>
    untouched?.startedChallenges?.includes(row.part) ? { ...row, isStarted: true } : row,
  );

type Row = Pick<GradedScenario, 'steps' | 'verdict' | 'seeds'>;

/** Some designs pass one later step for free. Passing more means that the student has moved on. */
const MAX_FREE_STEPS = 1;

const listStepRows = (rows: readonly Row[], step: string): Row[] =>
  rows.filter(({ steps }) => steps.includes(step));

function hasMovedOn(rows: readonly Row[], laterSteps: readonly string[]): boolean {
  // While grading goes on, a scenario that hasn't finished is listed as a pass without any runs.
  const passing = laterSteps.filter((step) =>
    listStepRows(rows, step).every((row) => isPassed(row) && row.seeds.ran > 0),
  );
  return passing.length > MAX_FREE_STEPS;
}

/** Whether unwritten code can't explain a failure, given its verdict and its steps' history. */
const isRealFailure = ({ verdict, steps }: Row, { record }: UntouchedSteps): boolean =>
  !['fail', 'vacuous'].includes(verdict) || steps.some((step) => record.has(step));

/**
 * Returns the first step that doesn't pass, if it comes after one that does, and if all failures
 * are explained by its not having been started.
 */
export function findUnstartedStep(
  rows: readonly Row[],
  { lab, pieces }: GradeTarget,
  untouched: UntouchedSteps | undefined,
): string | undefined {
  const graded = listSteps(lab).filter((step) => listStepRows(rows, step).length > 0);
  const index = graded.findIndex((step) => !listStepRows(rows, step).every(isPassed));
  if (index < 1) return undefined;

  const [next = '', ...later] = graded.slice(index);
  if (!untouched?.steps.includes(next) || pieces?.includes(next)) return undefined;
  if (hasMovedOn(rows, later)) return undefined;
  if (rows.filter(hasFailed).some((row) => isRealFailure(row, untouched))) return undefined;

  const isBrokenEarlier = [...untouched.record].some(
    ([step, state]) => state === 'broken' && step < next && !graded.includes(step),
  );
  return isBrokenEarlier ? undefined : next;
}

/** Moves the failures of unwritten steps to `omitted`. Use the result only for display. */
export function omitUnstartedFailures(grade: Grade): Grade {
  if (grade.unstartedStep === undefined) return grade;
  const omit = (row: GradedScenario): GradedScenario => {
    const { failure: _, costs: _costs, ...rest } = row;
    return hasFailed(row) ? { ...rest, verdict: 'not-started' } : row;
  };
  const parts = grade.parts.map((part) => ({
    ...part,
    rows: part.rows.map(omit),
    hasHiddenFailure: false,
  }));
  const omitted = {
    rows: grade.rows.filter(hasFailed),
    hasHiddenFailure: grade.parts.some((part) => part.hasHiddenFailure),
  };
  return { ...grade, rows: grade.rows.map(omit), parts, omitted };
}
