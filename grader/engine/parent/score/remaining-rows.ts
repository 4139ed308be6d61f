/**
 * Works out from a student's results (*rows*, one per scenario) which parts they have started and
 * which scenarios they should work on next. Used by reports, hints and `computeLabStatus`.
 */
import type { Lab, Part } from '../../../kit/manifest.ts';
import type { GradedScenario } from './score.ts';

/** The subset of a scenario's result that is also available in saved reports. */
export type RowState = Pick<GradedScenario, 'steps' | 'verdict' | 'unclaimed' | 'isEdited'> & {
  readonly failure?: { readonly step?: string | undefined } | undefined;
};

/** A lab's grading history, from `.grades` or from browser storage. */
export type GradingHistory = {
  readonly lab: Pick<Lab, 'folder' | 'parts' | 'ungradedSteps'>;
  /** The last grading run's results. If `record` is absent, progress is based on these alone. */
  readonly rows?: readonly RowState[] | undefined;
  /** The steps that were complete at some point. A step that has since regressed is `broken`. */
  readonly record?: ReadonlyMap<string, 'complete' | 'broken'> | undefined;
  /** The steps in `record` that the current code hasn't passed. */
  readonly outdatedSteps?: readonly string[] | undefined;
  /** The steps whose latest failure came from code that has changed since. */
  readonly outdatedFailures?: readonly string[] | undefined;
  /** The steps with a reported failure that still stands, each with its rule or verdict. */
  readonly failing?: ReadonlyMap<string, string> | undefined;
  /** The IDs of the parts that have passes, but that no single version of the code has passed. */
  readonly unprovenParts?: readonly string[] | undefined;
  /** Each scenario's latest verdict from any grading run, by scenario ID. */
  readonly verdicts?: ReadonlyMap<string, string> | undefined;
  /** Maps "PART FAULT" to whether that part's program claims to survive the fault. */
  readonly claims?: ReadonlyMap<string, boolean> | undefined;
};

export const hasIndependentParts = ({ parts }: Pick<Lab, 'parts'>): boolean =>
  parts.some(({ independent }) => independent);

/** A step's ID starts with the letter of its part: step `B2` is in part `B`. */
export const findPartId = ({ steps: [step = ''] }: RowState): string => step.charAt(0);

/**
 * Whether a verdict shows that the student has written some code. True for every verdict except
 * `not-started` (the run hit a `todo`) and `broken` (the run couldn't be judged).
 */
const provesWorkStarted = (verdict = 'not-started'): boolean =>
  verdict !== 'not-started' && verdict !== 'broken';

/** Lists the parts in which grading has found code written by the student. */
export const listStartedParts = ({ lab, rows = [], record, verdicts }: GradingHistory): Part[] =>
  lab.parts.filter(
    ({ id, steps, scenarios }) =>
      rows.some(
        (row) => findPartId(row) === id && (row.isEdited || provesWorkStarted(row.verdict)),
      ) ||
      steps.some((step) => record?.has(step.id)) ||
      scenarios.some((scenario) => provesWorkStarted(verdicts?.get(scenario))),
  );

const rankRow = ({ verdict, unclaimed }: RowState): number =>
  verdict !== 'not-started' ? 0 : unclaimed ? 2 : 1;

/**
 * Lists the rows that haven't passed, in the order to work on them. In a lab with independent
 * (optional) parts, failures come first, then `todo`s, then tests of faults that the program
 * doesn't claim to survive. Parts not yet started are left out, unless no part has been started.
 */
export function listRemainingRows<T extends RowState>(
  lab: GradingHistory['lab'],
  rows: readonly T[],
): T[] {
  const notPassed = rows.filter(({ verdict }) => verdict !== 'pass');
  if (!hasIndependentParts(lab)) return notPassed;
  const started = listStartedParts({ lab, rows }).map(({ id }) => id);
  return notPassed
    .filter(
      (row) => started.length === 0 || started.includes(findPartId(row)) || rankRow(row) === 0,
    )
    .toSorted((a, b) => rankRow(a) - rankRow(b));
}
