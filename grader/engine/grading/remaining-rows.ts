/**
 * Finds the *open* rows: scenarios left to pass. An *independent* part is standalone and optional.
 * A step is *unclaimed* if it tests a fault that the program doesn't claim to survive.
 */
import type { Lab, Part } from '../../kit/manifest.ts';
import type { ResultRow } from './score.ts';

/** The fields of a result row that a stored report also has. */
export type RowState = Pick<ResultRow, 'steps' | 'verdict' | 'unclaimed' | 'isEdited'> & {
  readonly failure?: { readonly step?: string | undefined } | undefined;
};

/** A lab's grading history, from `.grades` or from browser storage. */
export type GradingHistory = {
  readonly lab: Pick<Lab, 'folder' | 'parts'>;
  /** The rows of the last grading run. */
  readonly rows?: readonly RowState[] | undefined;
  /** The steps that were ever complete (`broken`: failed since). If absent, only `rows` counts. */
  readonly record?: ReadonlyMap<string, 'complete' | 'broken'> | undefined;
  /** The steps in `record` that the current code hasn't passed. */
  readonly outdatedSteps?: readonly string[] | undefined;
  /** Each scenario's latest verdict from any grading run, by scenario ID. */
  readonly verdicts?: ReadonlyMap<string, string> | undefined;
  /** Maps "PART FAULT" to whether that part's program claims to survive the fault. */
  readonly claims?: ReadonlyMap<string, boolean> | undefined;
};

export const hasIndependentParts = ({ parts }: Pick<Lab, 'parts'>): boolean =>
  parts.some(({ independent }) => independent);

export const findPartId = ({ steps: [step = ''] }: RowState): string => step.charAt(0);

const showsCode = (verdict = 'not-started'): boolean =>
  verdict !== 'not-started' && verdict !== 'broken';

/** Lists the parts in which grading has found code written by the student. */
export const listStartedParts = ({ lab, rows = [], record, verdicts }: GradingHistory): Part[] =>
  lab.parts.filter(
    ({ id, steps, scenarios }) =>
      rows.some((row) => findPartId(row) === id && (row.isEdited || showsCode(row.verdict))) ||
      steps.some((step) => record?.has(step.id)) ||
      scenarios.some((scenario) => showsCode(verdicts?.get(scenario))),
  );

const rankRow = ({ verdict, unclaimed }: RowState): number =>
  verdict !== 'not-started' ? 0 : unclaimed ? 2 : 1;

/**
 * Lists the rows that haven't passed, in the order to work on them. In a lab with independent
 * parts, failures come first, then `todo`s, then unclaimed steps, and parts that the student hasn't
 * started are omitted unless none has been started.
 */
export function listRemainingRows<T extends RowState>(
  lab: GradingHistory['lab'],
  rows: readonly T[],
): T[] {
  const notPassed = rows.filter(({ verdict }) => verdict !== 'pass');
  if (!hasIndependentParts(lab)) return notPassed;
  const startedIds = listStartedParts({ lab, rows }).map(({ id }) => id);
  return notPassed
    .filter(
      (row) =>
        startedIds.length === 0 || startedIds.includes(findPartId(row)) || rankRow(row) === 0,
    )
    .toSorted((a, b) => rankRow(a) - rankRow(b));
}
