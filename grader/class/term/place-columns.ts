/** Attaches the ledger's state and each grade item's names to the columns of the current export. */
import type { Roster } from '../tables/roster.ts';
import { quote } from '../../uploads/submission/items.ts';
import { showKey, type Layout } from '../tables/cells.ts';
import { findTitle } from '../tables/gradebook-column.ts';
import type { ColumnPairs } from '../tables/pair-columns.ts';
import type { TableColumn } from './find-overrides.ts';
import { addColumnNames, followColumns, listFilledKeys, locateColumns } from './follow-columns.ts';
import type { GradeItem } from './grade-items.ts';
import type { Ledger } from '../ledger/ledger.ts';
import {
  listHiddenItems,
  moveGrades,
  restoreGrades,
  returnColumn,
  vacateColumn,
  type Gradebook,
} from './move-grades.ts';

type Setup = {
  readonly ledger: Ledger;
  readonly layout: Layout;
  readonly roster?: Roster | undefined;
  readonly items: readonly GradeItem[];
  readonly columns: readonly TableColumn[];
  readonly title?: string | undefined;
};

export type PlacedColumns = {
  readonly pairs: ColumnPairs;
  readonly columns: readonly TableColumn[];
  readonly otherColumns: readonly TableColumn[];
  readonly isNewWorksheet: boolean;
  readonly notes: readonly string[];
};

/** Lists a gradebook column's current and earlier headers and titles. */
export const listTitles = ({ columnNames }: Ledger, key: string): string[] =>
  [showKey(key), ...(columnNames?.[key] ?? [])].flatMap((name) => [name, findTitle(name)]);

/**
 * Without an ID, only the instructor can identify a renamed column. So if `--column` names a new
 * column in place of one that's gone, the two are paired.
 */
function pairWithTyped({ ledger, roster, items, columns: [column] }: Setup): ColumnPairs {
  const pairs = locateColumns(ledger, roster);
  const item = items.find(({ name }) => name === column?.name);
  if (!column || item?.column === undefined || !item.columnKey || pairs.has(item.columnKey))
    return pairs;
  const [known] = [...pairs].find(([, key]) => key === column.key) ?? [];
  const isDifferent =
    known !== undefined &&
    (listFilledKeys(ledger).includes(known) ||
      [known, item.columnKey].every((key) => ledger.layout.roster.includes(key)));
  return isDifferent ? pairs : new Map(pairs).set(item.columnKey, column.key);
}

function nameColumn(column: TableColumn, setup: Setup, pairs: ColumnPairs): TableColumn {
  const { ledger, layout, items, title } = setup;
  const item = items.find(({ name }) => name === column.name);
  const formerKey = item?.columnKey ? (pairs.get(item.columnKey) ?? item.columnKey) : undefined;
  if (title === undefined) return { ...column, formerKey };
  if (formerKey !== undefined && item?.column !== undefined) {
    addColumnNames(ledger, formerKey, [item.column]);
    if (!layout.roster.includes(formerKey))
      addColumnNames(ledger, column.key, listTitles(ledger, formerKey));
  }
  addColumnNames(ledger, column.key, [title]);
  const otherNames = [...column.otherNames, ...listTitles(ledger, column.key)];
  return { ...column, formerKey, otherNames };
}

/** Lists the columns of the other items that still have grades in the table or the gradebook. */
function listOtherColumns(setup: Setup, pairs: ColumnPairs): TableColumn[] {
  const { ledger, items, columns, title } = setup;
  const graded = new Set(ledger.students.flatMap(({ grades }) => grades.map((g) => g.gradeItem)));
  return items.flatMap(({ name, lab, target, column, columnKey, aliases = [] }) => {
    const key = pairs.get(columnKey) ?? columnKey;
    const isShown =
      column !== undefined || (title === undefined && ledger.columnKeys.includes(key));
    if (!isShown || !graded.has(name) || columns.some((one) => one.name === name)) return [];
    const titles = column === undefined ? [] : [column, ...listTitles(ledger, key)];
    return { name, lab, target, key, otherNames: [...aliases, ...titles] };
  });
}

/** All of Moodle's worksheets have the same columns, but each one renumbers the participants. */
function hasNewParticipants({ ledger, layout, roster }: Setup): boolean {
  const index = roster?.columns.Moodle;
  if (!roster || index === undefined) return false;
  const known = new Set(
    ledger.students.map(({ rosterRow }) => rosterRow[layout.roster[index] ?? '']),
  );
  return !roster.rows.some((row) => known.has(row[index]?.trim()));
}

/** Warns about each item that has a gradebook column, for a run that doesn't fill it. */
const describeUnfilled = ({ items }: Setup, columns: readonly TableColumn[]): string[] =>
  columns.flatMap(({ name, formerKey }) => {
    const item = items.find((one) => one.name === name);
    return item?.column === undefined
      ? []
      : `This run leaves ${quote(showKey(formerKey ?? '') || item.column)} unchanged. To update ` +
          `that column, grade ${item.target} by itself, with --roster.`;
  });

/**
 * Moves this run's grades to their columns.
 * @returns messages describing the moves
 */
function fillColumns(
  book: Gradebook,
  columns: readonly TableColumn[],
  hasTitle: boolean,
): string[] {
  // Even without `--column`, a worksheet must not show another assignment's grades.
  if (!hasTitle && book.isNewWorksheet)
    for (const key of book.layout.roster) vacateColumn(book, key);
  const moves = columns.flatMap((column) => moveGrades(book, column));
  if (!hasTitle) return moves;
  for (const { key, formerKey = key } of columns)
    if (formerKey !== key) returnColumn(book, formerKey, key);
  restoreGrades(book);
  return moves;
}

/** @throws UsageError */
export function placeColumns(setup: Setup): PlacedColumns {
  const { ledger, layout, roster, items, title } = setup;
  const pairs = title === undefined ? locateColumns(ledger, roster) : pairWithTyped(setup);
  const renames = followColumns(ledger, pairs);
  const columns = setup.columns.map((column) => nameColumn(column, setup, pairs));
  const otherColumns = listOtherColumns(setup, pairs);
  const isNewWorksheet = hasNewParticipants(setup);
  const placements = items.map(({ name, lab, target, columnKey }) => ({
    name,
    lab,
    target,
    key: pairs.get(columnKey) ?? columnKey,
  }));
  const participantKey = layout.roster[roster?.columns.Moodle ?? -1];
  // Grades lose the mark that older ledgers rely on when a run moves them to an added column.
  for (const name of listHiddenItems(ledger)) (ledger.hiddenItems ??= {})[name] ??= name;
  const book = { ledger, layout, placements, participantKey, isNewWorksheet };
  const moves = fillColumns(book, columns, title !== undefined);
  const notes = [...renames, ...(title === undefined ? describeUnfilled(setup, columns) : moves)];
  return { pairs, columns, otherColumns, isNewWorksheet, notes };
}
