/** Checks that each assignment is still in its own column. */
import { quote } from '../../uploads/submission/items.ts';
import { listKeys, showKey } from '../tables/cells.ts';
import { findTitle, isSameName } from '../tables/gradebook-column.ts';
import { hasColumnId, pairColumns } from '../tables/pair-columns.ts';
import { isPlaceholder, isSameGrade } from '../tables/statuses.ts';
import type { GradeItem } from '../term/grade-items.ts';
import type { GradingSession } from '../term/grading-session.ts';
import type { AuditedCell } from './read-cells.ts';

export type ColumnInputs = {
  readonly session: GradingSession;
  readonly items: readonly GradeItem[];
  /** The value of `--column` on this run's command line. */
  readonly typedColumn: string | undefined;
  /** Whether the run uses the built-in tests although no flag asked for them. */
  readonly hasDefaultTests: boolean;
};

export const showColumn = (key: string): string => quote(showKey(key));

export const describeLostColumn = (item: GradeItem, file: string): string =>
  `The grades for ${item.name} are in the column ` +
  `${quote(showKey(item.columnKey) || (item.column ?? ''))}, which can't be found in ${file}. ` +
  'Export that column too. If it was renamed or replaced, pass its new title with --column' +
  (item.suite ? ', along with --suites.' : '.');

export const listWritten = ({ old, oldKey }: AuditedCell): number[] =>
  old?.writtenScores[oldKey] ?? [];

/** Lists the cells of a column in which an earlier run wrote a score other than zero. */
export const listScored = (cells: readonly AuditedCell[], key: string): AuditedCell[] =>
  cells.filter((cell) => cell.key === key && listWritten(cell).some((score) => score > 0));

/** Allows for a few manual grades, but not for two assignments that many students aced. */
const MIN_AGREEMENT = 0.9;

/**
 * Whether the column `key` has the scores that were written to `own`, or the manual grades that had
 * replaced them. By default, it looks at the export.
 */
export function holdsScores(
  own: readonly AuditedCell[],
  key: string,
  read = (cell: AuditedCell): string | undefined => cell.record.rosterRow[key],
): boolean {
  const filled = own.filter((cell) => !isPlaceholder(read(cell) ?? ''));
  const { length } = filled.filter((cell) =>
    [...listWritten(cell), cell.old?.rosterRow[cell.oldKey] ?? ''].some((grade) =>
      isSameGrade(key, read(cell), `${grade}`),
    ),
  );
  return length > own.length / 2 && length >= MIN_AGREEMENT * filled.length;
}

/** Lists the assignments that left their gradebook column, although no flag asked for that. */
export function listStrayMoves({ session, items, typedColumn }: ColumnInputs): string[] {
  const { before, list, columns } = session;
  const { roster } = list;
  if (!roster) return [];
  return columns.flatMap(({ name, key }) => {
    const item = items.find((one) => one.name === name);
    if (item?.column === undefined || item.columnKey === '') return [];
    const { column, columnKey } = item;
    const lastKeys = before.rosterKeys.includes(columnKey) ? before.rosterKeys : [];
    const located = pairColumns(lastKeys, [columnKey], roster).get(columnKey);
    // An added column can't be mistaken for one of the gradebook's.
    if (located === key || !listKeys(roster.header).includes(key)) return [];
    const isAskedFor =
      typedColumn !== undefined &&
      (!isSameName(typedColumn, column) ||
        isSameName(typedColumn, showKey(key)) ||
        (!located && isSameName(typedColumn, findTitle(showKey(key)))));
    if (isAskedFor) return [];
    return located
      ? `${name} would move from ${showColumn(columnKey)} to ${showColumn(key)}.`
      : describeLostColumn(item, roster.file);
  });
}

/** Whether `--column` moves this run's grades, or gives their column's full header. */
export const isColumnConfirmed = ({ session, typedColumn = '' }: ColumnInputs): boolean =>
  session.columns.some(
    ({ key, formerKey = key }) =>
      typedColumn !== '' && (formerKey !== key || isSameName(typedColumn, showKey(key))),
  );

/** Whether `--column` has the value that selected this run's column before. */
export const isUsualColumn = ({ session, items, typedColumn = '' }: ColumnInputs): boolean =>
  items.some(
    ({ name, column = '' }) =>
      name === session.columns[0]?.name && column !== '' && isSameName(typedColumn, column),
  );

/**
 * Lists the columns without an ID whose scores have just turned up under a different title. The
 * titles were probably swapped, or the column was renamed and a different one took its title.
 */
export function listTakenTitles(run: ColumnInputs, cells: readonly AuditedCell[]): string[] {
  const { columns, otherColumns, list, layout, pairs, column = -1 } = run.session;
  const { roster } = list;
  // The titles of a Moodle worksheet are fixed.
  if (!roster || roster.columns.Moodle !== undefined) return [];
  // A command that is merely repeated confirms nothing.
  const confirmed = isColumnConfirmed(run) && !isUsualColumn(run) && layout.roster[column];
  const oldKeys = new Map([...pairs].map(([old, key]) => [key, old]));
  return [...columns, ...otherColumns].flatMap(({ name, key }) => {
    if (hasColumnId(key, roster) || key === confirmed) return [];
    const own = listScored(cells, key);
    if (holdsScores(own, key)) return [];
    const heir = layout.roster.find((other) => {
      const oldKey = oldKeys.get(other) ?? other;
      return (
        holdsScores(own, other) &&
        !holdsScores(own, other, ({ old }) => old?.rosterRow[oldKey]) &&
        !holdsScores(own, other, ({ old }) => old?.writtenScores[oldKey]?.at(-1)?.toString())
      );
    });
    return heir === undefined
      ? []
      : `The scores that ${name} had in ${showColumn(key)} are now in ${showColumn(heir)}. ` +
          'Grade it again, and pass the full header of the right column with --column.';
  });
}
