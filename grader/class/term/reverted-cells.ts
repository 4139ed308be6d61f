/**
 * Notices when an older copy of the grade table has been saved over it, perhaps with further edits.
 * Its old grades would otherwise count as manual grades, and replace the newer ones.
 */
import type { Ledger, StudentRecord } from '../ledger/ledger.ts';
import { isSameCell, readNumber } from '../tables/cells.ts';
import type { GradingSession } from './grading-session.ts';
import { findScore } from './manual-grades.ts';
import type { RowSnapshot } from './table-snapshot.ts';

/** A grade cell that has gone back from the `replaced` text to an `older` one. */
export type RevertedCell = {
  readonly label: string;
  readonly key: string;
  readonly replaced: string;
  readonly older: string;
};

const listGradeKeys = ({ columns, otherColumns, before }: GradingSession): string[] =>
  [...new Set([...columns, ...otherColumns].map(({ key }) => key))].filter((key) =>
    before.columnKeys.includes(key),
  );

/** Remembers what a student's grade cells held in the last table, if they're about to change. */
export function recordReplacedCells(
  session: GradingSession,
  record: StudentRecord,
  newRow: StudentRecord['savedRow'],
): void {
  const { uneditedCells, cells } = session.before.rows.get(record) ?? {};
  if (!uneditedCells || !cells) return;
  for (const key of listGradeKeys(session)) {
    const text = uneditedCells[key] ?? '';
    const known = record.replacedCells?.[key] ?? [];
    if (![newRow[key] ?? '', ...known].some((other) => isSameCell(other, text)))
      (record.replacedCells ??= {})[key] = [...known, text];
  }
}

/** Returns what the instructor has put in a cell since the last run, if anything. */
function findNewText(
  { editsDuringRun }: GradingSession,
  record: StudentRecord,
  before: RowSnapshot,
  key: string,
): string | undefined {
  const written = before.uneditedCells?.[key] ?? '';
  const edit = record.manualEdits[key];
  if (edit !== undefined) {
    // The run itself brings back an old edit when its assignment returns to a shared column.
    const typedBefore = isSameCell(before.cells?.[key], written) ? undefined : before.cells?.[key];
    const typed = editsDuringRun.get(record)?.[key] ?? typedBefore;
    return typed !== undefined && isSameCell(edit, typed) ? edit : undefined;
  }

  // An empty cell gets its computed score back, so it only matters if it replaced a better grade.
  const isCleared = written !== '' && before.cells?.[key] === undefined;
  const wasComputed = before.grades.some(
    ({ columnKey, score }) =>
      columnKey === key && score !== undefined && score === readNumber(written),
  );
  const isLower =
    (readNumber(record.savedRow[key]) ?? -Infinity) < (readNumber(written) ?? Infinity);
  return isCleared && !wasComputed && isLower && !isSameCell(record.savedRow[key], written)
    ? ''
    : undefined;
}

/**
 * Lists the cells whose new edit is what an earlier table had. Call it after writing the table.
 * @param backups their ledgers, which also know undone runs, and those of releases before 3.1.0
 */
export function listRevertedCells(
  session: GradingSession,
  backups: readonly Ledger[],
): RevertedCell[] {
  return [...session.before.rows].flatMap(([record, before]) =>
    listGradeKeys(session).flatMap((key) => {
      const older = before.cells && findNewText(session, record, before, key);
      if (older === undefined) return [];
      const inBackups = backups
        .filter(({ columnKeys }) => columnKeys.includes(key))
        .flatMap(({ students }) => students.find(({ id }) => id === record.id) ?? [])
        .map(({ savedRow }) => savedRow[key] ?? '');
      const written = before.uneditedCells?.[key] ?? '';
      const earlier = [written, ...(record.replacedCells?.[key] ?? []), ...inBackups];
      const isOlder = earlier.some((text) => isSameCell(text, older));
      // If the copy was saved while this run went on, it replaced the score that this run wrote.
      const replaced = isSameCell(written, older) ? `${findScore(record, key) ?? ''}` : written;
      return isOlder ? { label: record.label, key, replaced, older } : [];
    }),
  );
}
