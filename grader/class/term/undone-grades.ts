/**
 * Typing the earlier grades into the table can give exactly the same file as copying the backup.
 * That counts as a restore, but the ledger remembers the grades that were replaced, so that the
 * instructor is asked if any later run brings them back.
 */
import { isSameCell, readNumber } from '../tables/cells.ts';
import { isPlaceholder } from '../tables/statuses.ts';
import { digestOf, type Ledger, type StudentRecord } from './ledger.ts';

/** Identifies a student's cell by its value, and by the grades and remarks behind it. */
function hashCell({ number, savedRow, grades }: StudentRecord, key: string): string {
  const reasons = grades
    .filter(({ columnKey }) => columnKey === key)
    .map(({ gradeItem, remarks }) => [gradeItem, remarks]);
  const cell = savedRow[key] ?? '';
  return digestOf(JSON.stringify([number, readNumber(cell) ?? cell, reasons]));
}

/** Hashes each cell of `undone` that has a different grade in `restored`. */
export function listUndoneGrades(restored: Ledger, undone: Ledger): string[] {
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

/** Asks once if every undone grade is back, for the same reasons as before. */
export function askAboutUndoneGrades(ledger: Ledger): string[] {
  const { undoneGrades = [], students, columnKeys } = ledger;
  if (undoneGrades.length === 0) return [];
  const cells = new Set(
    students.flatMap((record) => columnKeys.map((key) => hashCell(record, key))),
  );
  if (!undoneGrades.every((hash) => cells.has(hash))) return [];
  ledger.undoneGrades = undefined;
  return [
    '? This run brought back the grades that you had undone. If you want the earlier ones, ' +
      'set them in the decisions file, or restore the backup again and correct the command.',
  ];
}
