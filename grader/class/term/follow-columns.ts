/** Keeps a column's saved state attached to it when its header changes in the gradebook. */
import { UsageError } from '../../util/usage-error.ts';
import type { Roster } from '../tables/roster.ts';
import { quote } from '../../uploads/submission/items.ts';
import { listKeys, showKey } from '../tables/cells.ts';
import { pairColumns, type ColumnPairs } from '../tables/pair-columns.ts';
import type { Ledger, StudentRecord } from '../ledger/ledger.ts';

/** Lists the keys of the gradebook columns that `--column` has filled, the most recent first. */
export function listFilledKeys({ assignments = [], students, flags, layout }: Ledger): string[] {
  const items = [
    ...assignments.toReversed(),
    ...students.flatMap(({ grades }) => grades.map((one) => ({ ...one, name: one.gradeItem }))),
  ];
  // A 1.2.0 ledger has no flags.
  const filled = items.filter(({ name, columnKey }) =>
    flags?.[name] ? flags[name]['column'] : layout.roster.includes(columnKey),
  );
  return [...new Set(filled.map(({ columnKey }) => columnKey))].filter(Boolean);
}

/** Finds the ledger's columns in the export. @throws UsageError if a filled one has a duplicate */
export function locateColumns(ledger: Ledger | undefined, roster: Roster | undefined): ColumnPairs {
  if (!ledger || !roster) return new Map();
  const filled = listFilledKeys(ledger);
  const hidden = ledger.students
    .flatMap(({ manualEdits, writtenScores }) => Object.keys({ ...manualEdits, ...writtenScores }))
    .filter((key) => !ledger.columnKeys.includes(key));
  const pairs = new Map(pairColumns(ledger.layout.roster, [...filled, ...hidden], roster));
  // Before 1.6.0, a run for one lab saved a changed header, but left other labs under the old one.
  const older = filled.filter((key) => !ledger.layout.roster.includes(key));
  for (const [old, key] of pairColumns([], older, roster))
    if (!filled.some((one) => pairs.get(one) === key)) pairs.set(old, key);
  const headers = listKeys(roster.header).map(showKey);
  const twice = filled.map(showKey).find((one) => headers.indexOf(one) < headers.lastIndexOf(one));
  if (twice === undefined) return pairs;
  throw new UsageError(
    `${roster.file} has several columns named ${quote(twice)}, so it's unclear which one holds ` +
      "this table's grades. Rename the others, and export the gradebook again.",
  );
}

function renameInRecord(record: StudentRecord, rename: (key: string) => string): void {
  // A renamed column replaces anything that was left under its new key.
  const move = <T>(cells: Record<string, T>, to = rename): Record<string, T> => {
    const entries = Object.entries(cells);
    const moved = entries.filter(([key]) => to(key) !== key);
    return Object.fromEntries([...entries, ...moved].map(([key, value]) => [to(key), value]));
  };
  const { person } = record;
  record.person = { ...person, ids: move(person.ids), others: move(person.others) };
  record.rosterRow = move(record.rosterRow);
  // The exception is an edit that was made under the new header, which is the newer one.
  const edits = Object.entries(record.manualEdits).filter(
    ([key]) => rename(key) === key && key in record.savedRow,
  );
  record.manualEdits = { ...move(record.manualEdits), ...Object.fromEntries(edits) };
  record.savedRow = move(record.savedRow);
  record.writtenScores = move(record.writtenScores);
  record.overwritten &&= move(record.overwritten);
  record.reportedConflicts &&= move(record.reportedConflicts);
  record.askedValues &&= move(record.askedValues);
  record.formerColumns &&= record.formerColumns.map(rename);
  const renameSuspended = (labAndKey: string): string => labAndKey.replace(/(?<= ).*/s, rename);
  record.suspendedEdits &&= move(record.suspendedEdits, renameSuspended);
  record.suspendedScores &&= move(record.suspendedScores, renameSuspended);
  record.suspendedCells &&= move(record.suspendedCells, renameSuspended);
  for (const grade of record.grades) grade.columnKey = rename(grade.columnKey);
}

/**
 * Moves everything that the ledger stores about each column to the column's new key.
 * @returns a message for each column with our grades whose header has changed
 */
export function followColumns(ledger: Ledger, pairs: ColumnPairs): string[] {
  const rename = (key: string): string => pairs.get(key) ?? key;
  if ([...pairs].every(([old, key]) => old === key)) return [];
  const renamed = listFilledKeys(ledger).filter((key) => rename(key) !== key);
  for (const record of ledger.students) renameInRecord(record, rename);
  for (const assignment of ledger.assignments ?? [])
    assignment.columnKey = rename(assignment.columnKey);
  const { roster, ids, name, others } = ledger.layout;
  ledger.layout = {
    roster: roster.map(rename),
    ids: ids.map(rename),
    name: name.map(rename),
    others: others.map(rename),
  };
  ledger.columnKeys = ledger.columnKeys.map(rename);
  return renamed.map((old) => {
    addColumnNames(ledger, rename(old), [...(ledger.columnNames?.[old] ?? []), showKey(old)]);
    return `The column ${quote(showKey(old))} is now ${quote(showKey(rename(old)))}.`;
  });
}

/** Remembers what a gradebook column has been called, since the decisions file may say so too. */
export function addColumnNames(ledger: Ledger, key: string, names: readonly string[]): void {
  const known = (ledger.columnNames ??= {});
  known[key] = [...new Set([...(known[key] ?? []), ...names])];
}
