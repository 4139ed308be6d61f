/**
 * A copied backup can't always be told from an edit. Typing the earlier grades can give exactly the
 * same file, and resaving a copy removes its mark. The run goes by the likelier explanation, and
 * the ledger remembers enough to ask the instructor once the difference affects a grade.
 */
import { quote } from '../../uploads/submission/items.ts';
import { isSameCell, readNumber } from '../tables/cells.ts';
import { isPlaceholder } from '../tables/statuses.ts';
import type { BackupFiles } from './backups.ts';
import { parseLedger, readBytes } from '../ledger/ledger-file.ts';
import { digestOf, type Ledger, type StudentRecord } from '../ledger/ledger.ts';
import { isMarkedCopy } from './mark-backups.ts';

/** Identifies a student's cell by its value, and by the grades and remarks behind it. */
function hashCell({ number, savedRow, grades }: StudentRecord, key: string): string {
  const reasons = grades
    .filter(({ columnKey }) => columnKey === key)
    .map(({ gradeItem, remarks }) => [gradeItem, remarks]);
  const cell = savedRow[key] ?? '';
  return digestOf(JSON.stringify([number, readNumber(cell) ?? cell, reasons]));
}

/** Hashes each cell of `undone` that has a different grade in `restored`. */
function listUndoneGrades(restored: Ledger, undone: Ledger): string[] {
  const rows = new Map(restored.students.map(({ number, savedRow }) => [number, savedRow]));
  const keys = undone.columnKeys.filter((key) => key !== undone.remarksColumnKey);
  return undone.students.flatMap((record) =>
    keys.flatMap((key) => {
      const cell = rows.get(record.number)?.[key] ?? '';
      return isPlaceholder(cell) || isSameCell(cell, record.savedRow[key])
        ? []
        : hashCell(record, key);
    }),
  );
}

/** Call if the table that restored a ledger may have been typed, with `editCount` edits. */
export function noteUncertainRestore(restored: Ledger, undone: Ledger, editCount: number): void {
  restored.undoneGrades = listUndoneGrades(restored, undone);
  if (editCount !== 1) return;
  const rows = new Map(undone.students.map(({ number, savedRow }) => [number, savedRow]));
  const [changed] = restored.students.flatMap(({ number, savedRow, grades }) =>
    grades.filter(({ columnKey: key }) => !isSameCell(savedRow[key], rows.get(number)?.[key])),
  );
  restored.restoredEntry = changed?.source?.entryNumber;
}

/** Call if the table has been saved since the last run. It may be a marked backup's copy. */
export function noteResavedTable(ledger: Ledger, backups: readonly BackupFiles[]): void {
  for (const backup of backups) {
    const bytes = readBytes(backup.table);
    const old = bytes && isMarkedCopy(bytes, backup) && parseLedger(backup.ledger);
    if (!old) continue;
    const added = ledger.entries.flatMap(({ number }) => (number > old.lastNumber ? number : []));
    ledger.possiblyUndoneEntries = [
      ...new Set([...(ledger.possiblyUndoneEntries ?? []), ...added]),
    ];
  }
}

const isCounted = ({ students }: Ledger, entry: number): boolean =>
  students.some(({ grades }) => grades.some(({ source }) => source?.entryNumber === entry));

/** Asks once if another attempt has replaced the grade that may have been typed. */
function askAboutRestoredEntry(ledger: Ledger): string[] {
  const entry = ledger.entries.find(({ number }) => number === ledger.restoredEntry);
  if (!entry || isCounted(ledger, entry.number)) return [];
  ledger.restoredEntry = undefined;
  return [
    `? Another attempt replaced the grade for ${quote(entry.attempt.name)}, which you had ` +
      'restored or typed into the table. To keep that grade, set it in the decisions file.',
  ];
}

/** Asks once if an attempt that may have been undone counts instead of one that is new. */
function askAboutUndoneEntries(ledger: Ledger): string[] {
  const { possiblyUndoneEntries = [], entries, runCount } = ledger;
  const added = entries.filter(({ firstRun, digest }) => firstRun === runCount && digest !== '');
  const entry = entries.find(({ number, lab, owners, lastRun }) => {
    if (!possiblyUndoneEntries.includes(number) || lastRun === runCount) return false;
    const rivals = added.filter(
      (other) => other.lab === lab && other.owners.some((id) => owners.includes(id)),
    );
    // Both attempts can count, if they are for different parts of the lab.
    const isRivalCounted = rivals.some((rival) => isCounted(ledger, rival.number));
    return rivals.length > 0 && !isRivalCounted && isCounted(ledger, number);
  });
  if (!entry) return [];
  ledger.possiblyUndoneEntries = undefined;
  return [
    `? ${quote(entry.attempt.name)}, from an earlier run, counts instead of an attempt in this ` +
      "download. If you copied a backup to undo that run, the copy wasn't recognized. Rename " +
      'the backup from before that run instead, and rerun the command.',
  ];
}

/** Asks once if every undone grade is back, for the same reasons as before. */
function askAboutUndoneGrades(ledger: Ledger): string[] {
  const { undoneGrades = [], students, columnKeys } = ledger;
  if (undoneGrades.length === 0) return [];
  const cells = new Set(
    students.flatMap((record) => columnKeys.map((key) => hashCell(record, key))),
  );
  if (!undoneGrades.every((hash) => cells.has(hash))) return [];
  ledger.undoneGrades = undefined;
  ledger.restoredEntry = undefined;
  return [
    '? This run brought back the grades that you had undone. If you want the earlier ones, ' +
      'set them in the decisions file, or restore the backup again and correct the command.',
  ];
}

export const askAboutUncertainRestores = (ledger: Ledger): string[] => [
  ...askAboutUndoneGrades(ledger),
  ...askAboutRestoredEntry(ledger),
  ...askAboutUndoneEntries(ledger),
];
