/** Checks that each assignment is still in its own column, and has its own tests. */
import { quote } from '../submission/items.ts';
import { listKeys, showKey } from '../tables/cells.ts';
import { findTitle, isSameName } from '../tables/gradebook-column.ts';
import { hasColumnId, pairColumns } from '../tables/pair-columns.ts';
import { isPlaceholder, isSameGrade } from '../tables/statuses.ts';
import { isTargetName, type GradeItem } from '../term/grade-items.ts';
import type { GradingSession } from '../term/open-session.ts';
import type { AuditedCell, AuditedTable } from './read-cells.ts';

export type ColumnInputs = {
  readonly session: GradingSession;
  readonly items: readonly GradeItem[];
  /** The value of `--column` on this run's command line. */
  readonly typedColumn: string | undefined;
  /** Whether the run uses the built-in tests although no flag asked for them. */
  readonly hasDefaultTests: boolean;
};

const showColumn = (key: string): string => quote(showKey(key));

export const describeLostColumn = (item: GradeItem, file: string): string =>
  `The grades for ${item.name} are in the column ` +
  `${quote(showKey(item.columnKey) || (item.column ?? ''))}, which can't be found in ${file}. ` +
  'Export that column too. If it was renamed or replaced, pass its new title with --column' +
  (item.suite ? ', along with --suites.' : '.');

const listWritten = ({ old, oldKey }: AuditedCell): number[] => old?.writtenScores[oldKey] ?? [];

/** Lists the cells of a column in which an earlier run wrote a score other than zero. */
const listScored = (cells: readonly AuditedCell[], key: string): AuditedCell[] =>
  cells.filter((cell) => cell.key === key && listWritten(cell).some((score) => score > 0));

/** Allows for a few manual grades, but not for two assignments that many students aced. */
const MIN_AGREEMENT = 0.9;

/** Whether the column `key` has the scores that were written to `own`, by default in the export. */
function holdsScores(
  own: readonly AuditedCell[],
  key: string,
  read = (cell: AuditedCell): string | undefined => cell.record.rosterRow[key],
): boolean {
  const filled = own.filter((cell) => !isPlaceholder(read(cell) ?? ''));
  const { length } = filled.filter((cell) =>
    listWritten(cell).some((score) => isSameGrade(key, read(cell), `${score}`)),
  );
  return length > own.length / 2 && length >= MIN_AGREEMENT * filled.length;
}

/** Lists the assignments that left their gradebook column, although no flag asked for that. */
export function listStrayMoves(
  { session, items, typedColumn }: ColumnInputs,
  cells: readonly AuditedCell[] = [],
): string[] {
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
    if (located) return `${name} would move from ${showColumn(columnKey)} to ${showColumn(key)}.`;
    return holdsScores(listScored(cells, key), key) ? [] : describeLostColumn(item, roster.file);
  });
}

/** Whether `--column` moves this run's grades, or names their column beyond doubt. */
export const isColumnConfirmed = ({ session, typedColumn = '' }: ColumnInputs): boolean =>
  session.columns.some(
    ({ key, formerKey = key }) =>
      typedColumn !== '' && (formerKey !== key || isSameName(typedColumn, showKey(key))),
  );

/**
 * Lists the columns without an ID whose scores have just turned up under a different title. The
 * titles were probably swapped, or the column was renamed and a different one took its title.
 */
export function listTakenTitles(run: ColumnInputs, cells: readonly AuditedCell[]): string[] {
  const { columns, otherColumns, list, layout, pairs, column } = run.session;
  const { roster } = list;
  if (!roster || column === undefined) return [];
  const oldKeys = new Map([...pairs].map(([old, key]) => [key, old]));
  return [...columns, ...otherColumns].flatMap(({ name, key }) => {
    if (hasColumnId(key, roster) || (key === layout.roster[column] && isColumnConfirmed(run)))
      return [];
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

/** Asks about a column that a suite filled, and that now gets the scores of the built-in tests. */
function askAboutDroppedSuite({ session, hasDefaultTests }: ColumnInputs): string[] {
  const { columns, before, pairs } = session;
  return columns.flatMap(({ key, lab, target }) => {
    const last = before.assignments.findLast(
      (one) => one.lab === lab && (pairs.get(one.columnKey) ?? one.columnKey) === key,
    );
    const isSameWork = last?.target === target || !isTargetName(last?.target ?? '');
    return hasDefaultTests && last?.suite && isSameWork
      ? `? ${showColumn(key)} was last graded with a suite, but this run used the built-in ` +
          'tests. Rerun the command with --suites or --no-suites.'
      : [];
  });
}

/**
 * Asks about a column whose scores have all turned up in a new column. Without IDs, that's the only
 * sign that the column was renamed and a different one took its title.
 */
function askAboutTakenTitle({ session }: ColumnInputs, { keys, cells }: AuditedTable): string[] {
  const known = new Set(session.pairs.values());
  const newKeys = keys.filter(
    (key) =>
      !known.has(key) &&
      session.layout.roster.includes(key) &&
      !session.before.columnKeys.includes(key),
  );
  const filled = new Set([...session.columns, ...session.otherColumns].map(({ key }) => key));
  return [...filled].flatMap((key) => {
    const own = listScored(cells, key);
    const countScores = (other: string): number =>
      own.filter((cell) =>
        listWritten(cell).some((score) =>
          isSameGrade(other, cell.record.rosterRow[other], `${score}`),
        ),
      ).length;
    if (countScores(key) > 0) return [];
    const heir = newKeys.find((other) => countScores(other) > own.length / 2);
    return heir === undefined
      ? []
      : `? The export has this table's scores for ${showColumn(key)} in the new column ` +
          `${showColumn(heir)}. If the assignment was renamed, don't import the table. Grade the ` +
          'assignment again, with its new title in --column.';
  });
}

/** Asks about a `--column` that hasn't changed, but now selects a different column. */
function askAboutTakenName({ session, items, typedColumn = '' }: ColumnInputs): string[] {
  return session.columns.flatMap(({ name, key, formerKey = key }) => {
    const { column = '' } = items.find((item) => item.name === name) ?? {};
    return formerKey !== key && column !== '' && isSameName(typedColumn, column)
      ? `? --column ${quote(column)} used to select ${showColumn(formerKey)}, and now selects ` +
          `${showColumn(key)}. If that's a mistake, rerun the command with the full header.`
      : [];
  });
}

/** Lists the previous table's columns that had grades or edits, and that this table leaves out. */
function listHiddenKeys({ session }: ColumnInputs, { keys }: AuditedTable): string[] {
  const { before, pairs, columns } = session;
  const used = [...before.rows.values()].flatMap(({ grades, manualEdits }) => [
    ...grades.map(({ columnKey }) => columnKey),
    ...Object.keys(manualEdits),
  ]);
  return [...new Set(used)].filter(
    (key) =>
      before.columnKeys.includes(key) &&
      !keys.includes(pairs.get(key) ?? key) &&
      !columns.some(({ formerKey }) => formerKey === key),
  );
}

/** Without a ledger, a column that has left the export may be the one with the earlier grades. */
function askAboutUnknownColumns(run: ColumnInputs, table: AuditedTable): string[] {
  const { before, columns } = run.session;
  const isNew = columns.some(({ key }) => !before.columnKeys.includes(key));
  const hidden = run.items.length === 0 && isNew ? listHiddenKeys(run, table) : [];
  if (hidden.length === 0) return [];
  return [
    `? This table has no ledger, and the export lacks its ${hidden.map(showColumn).join(', ')}. ` +
      'If the assignment was renamed, regrade every download, and copy any manual grades from ' +
      'the backup.',
  ];
}

export const askAboutColumns = (run: ColumnInputs, table: AuditedTable): string[] => [
  ...askAboutDroppedSuite(run),
  ...askAboutTakenName(run),
  ...askAboutTakenTitle(run, table),
  ...listTakenTitles(run, table.cells).map((line) => `? ${line}`),
  ...askAboutUnknownColumns(run, table),
];

export const describeHiddenColumns = (run: ColumnInputs, table: AuditedTable): string[] =>
  listHiddenKeys(run, table).map(
    (key) => `The export has no column ${showColumn(key)}, so the table no longer shows it.`,
  );
