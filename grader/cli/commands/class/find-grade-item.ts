/** Finds the existing grade item (an assignment in the table) that a `class` run should update. */
import fs from 'node:fs';
import path from 'node:path';
import type { Roster } from '../../../class/tables/roster.ts';
import { quote } from '../../../uploads/submission/items.ts';
import { listKeys } from '../../../class/tables/cells.ts';
import { findNamedColumns } from '../../../class/tables/gradebook-column.ts';
import type { ColumnPairs } from '../../../class/tables/pair-columns.ts';
import { isOverlapping, type GradeItem } from '../../../class/term/grade-items.ts';
import type { SavedSuite } from '../../../class/ledger/ledger.ts';
import { UsageError } from '../../../util/usage-error.ts';
import type { GradeTarget } from '../../../kit/manifest.ts';

/** What the command line asks for. */
export type ItemQuery = {
  readonly lab: string;
  readonly target: string;
  /** The name that a new item would get. */
  readonly name: string;
  /** The index of the gradebook column that `--column` selects. */
  readonly column: number | undefined;
  readonly suite: SavedSuite | undefined;
  /** Whether `--no-suites` asks for the built-in tests. */
  readonly isBuiltIn: boolean;
};

export type ItemMatch = {
  readonly target: GradeTarget;
  readonly query: ItemQuery;
  /** The existing grade item that this run updates. Undefined if the run creates a new one. */
  readonly item: GradeItem | undefined;
  /** The item whose flags the run reuses. */
  readonly previous: GradeItem | undefined;
};

export type KnownTable = {
  /** Saved paths are relative to this folder. */
  readonly folder: string;
  readonly items: readonly GradeItem[];
  readonly roster: Roster | undefined;
  /** The headers of the previous export, and where the table's columns are in the current one. */
  readonly lastHeader: readonly string[];
  readonly pairs: ColumnPairs;
};

/** Returns the index of the item's column in the gradebook, if it can be found with certainty. */
export function locateItem(
  { column, columnKey }: GradeItem,
  { roster, pairs }: KnownTable,
): number | undefined {
  if (!roster || column === undefined) return undefined;
  // An old ledger has no key for an item whose grades have all been replaced.
  const [index = -1, other] =
    columnKey === ''
      ? findNamedColumns(roster.header, column)
      : [listKeys(roster.header).indexOf(pairs.get(columnKey) ?? '')];
  return index >= 0 && other === undefined ? index : undefined;
}

export const isInGradebook = (item: GradeItem, table: KnownTable): boolean =>
  locateItem(item, table) !== undefined;

export const isInColumn = (item: GradeItem, { column }: ItemQuery, table: KnownTable): boolean =>
  column !== undefined && locateItem(item, table) === column;

export const isSuiteGone = ({ suite }: GradeItem, { folder }: KnownTable): boolean =>
  suite?.path !== undefined && !fs.existsSync(path.resolve(folder, suite.path, 'lab.ts'));

/** Finds the grade item for a suite, even if the suite has been edited, copied or moved. */
function findBySuite(
  items: readonly GradeItem[],
  { name, column }: ItemQuery,
  typed: SavedSuite,
  table: KnownTable,
): GradeItem | undefined {
  const isEditedVersion = (item: GradeItem): boolean => {
    const { scenarios = [] } = item.suite ?? {};
    if (column !== undefined && isInGradebook(item, table)) return false;
    return isSuiteGone(item, table) && scenarios.some((id) => typed.scenarios.includes(id));
  };
  // If the original suite still exists, a copy with its own `--column` is a separate assignment.
  const others = items.filter((item) => column === undefined || isSuiteGone(item, table));
  return (
    items.find(({ suite }) => suite?.path === typed.path) ??
    items.find((item) => item.suite && item.suite.path === undefined && item.name === name) ??
    others.find(({ suite }) => suite?.digest === typed.digest) ??
    others.find(isEditedVersion)
  );
}

/**
 * Finds the grade item for a run without `--suites`. A gradebook column comes first, then the
 * column of the built-in tests, then that of a suite.
 * @throws UsageError
 */
function findByDefault(
  items: readonly GradeItem[],
  { name, target, column, isBuiltIn }: ItemQuery,
  table: KnownTable,
): GradeItem | undefined {
  const builtIn = items.find(({ suite }) => !suite);
  if (column !== undefined) return builtIn;
  // If several items share a column, keep only the first, which is the most recent.
  const columns = items.map((item) => locateItem(item, table));
  const inGradebook = items.filter(
    (_, i) => columns[i] !== undefined && columns.indexOf(columns[i]) === i,
  );
  if (builtIn && inGradebook.includes(builtIn)) return builtIn;
  if (inGradebook.length > 1)
    throw new UsageError(
      `This table has several columns for ${target}: ` +
        `${inGradebook.map((item) => quote(item.column ?? '')).join(', ')}. ` +
        'Choose one with --column.',
    );
  const missing = items.find((item) => item.column !== undefined);
  const found = inGradebook[0] ?? missing ?? builtIn ?? items.find((item) => item.name === name);
  if (found || isBuiltIn) return found;
  if (items.length < 2) return items[0];
  throw new UsageError(
    `This table has several suites for ${target}: ${items.map((item) => item.name).join(', ')}. ` +
      'Choose one with --suites.',
  );
}

/** @throws UsageError if the command could mean several items */
export function findGradeItem(query: ItemQuery, table: KnownTable): GradeItem | undefined {
  const { lab, target, name, suite } = query;
  // Match items saved before 1.5.0 by name, because their target is only a guess based on the name.
  const isOldNamesake = (item: GradeItem): boolean =>
    item.name === name && item.suite !== undefined && item.suite.path === undefined;
  const items = table.items.filter(
    (item) => item.lab === lab && (item.target === target || isOldNamesake(item)),
  );
  const inColumn = items.filter((item) => isInColumn(item, query, table));
  const isOldColumn = inColumn.every(({ aliases }) => aliases === undefined);
  return (
    inColumn.find((item) => isOldColumn && isOldNamesake(item)) ??
    inColumn[0] ??
    (suite ? findBySuite(items, query, suite, table) : findByDefault(items, query, table))
  );
}

/**
 * Finds the latest item in the requested column whose target overlaps the requested target. For
 * example, `lab1a` overlaps `lab1`.
 */
export const findPredecessor = (query: ItemQuery, table: KnownTable): GradeItem | undefined =>
  table.items.find(
    (item) =>
      item.lab === query.lab &&
      isOverlapping(query.target, item.target) &&
      isInColumn(item, query, table),
  );

/**
 * Finds an item that was graded with a suite but has no column in the gradebook. A new `--column`
 * might be intended for that item, so the caller must ask the instructor.
 */
export function findStrandedSuite(
  { query, item, previous }: ItemMatch,
  table: KnownTable,
): GradeItem | undefined {
  if (query.column === undefined || (previous && isInGradebook(previous, table))) return undefined;
  return table.items
    .filter(({ lab, target, suite }) => suite && lab === query.lab && target === query.target)
    .find((other) => (other.column === undefined ? !item : !isInGradebook(other, table)));
}
