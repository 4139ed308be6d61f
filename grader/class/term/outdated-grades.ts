/** Finds outdated grades: scores that were computed before their column's tests changed. */
import { isSameCell } from '../tables/cells.ts';
import type { Ledger, LedgerEntry, SavedGrade, StudentRecord } from '../ledger/ledger.ts';
import { findManualGrade } from './manual-grades.ts';

export type OutdatedGrade = {
  readonly label: string;
  readonly columnKey: string;
  /** The download to regrade, relative to the table. Empty if the ledger doesn't know it. */
  readonly downloadPath: string;
  /** Whether that download has been overwritten by one that lacks the graded attempt. */
  readonly isGone: boolean;
};

/** Whether the column's tests have changed since this grade was computed. */
function isOutdated(grade: SavedGrade, record: StudentRecord, { assignments }: Ledger): boolean {
  const { gradeItem, lab, columnKey, source, score, isFixed } = grade;
  const latest = assignments?.findLast((one) => one.lab === lab && one.columnKey === columnKey);
  // A gradebook value that equals our score may be our own, even if it looks like a manual grade.
  const shown = findManualGrade(record, columnKey) ?? `${score}`;
  const isManual = columnKey in record.manualEdits || !isSameCell(shown, `${score}`);
  if (!latest || !source || isFixed || isManual) return false;
  return gradeItem !== latest.name || (source.version ?? latest.assumedVersion) !== latest.version;
}

/**
 * Lists the outdated grades in all columns, because the instructor imports the whole table.
 * @param isMissing whether this run looked for an entry's attempt in its download, in vain
 */
export function listOutdatedGrades(
  ledger: Ledger,
  isMissing: (entry: LedgerEntry) => boolean,
): OutdatedGrade[] {
  const entries = new Map(ledger.entries.map((entry) => [entry.number, entry]));
  return ledger.students.flatMap((record) =>
    record.grades
      .filter((grade) => grade.columnKey in record.savedRow && isOutdated(grade, record, ledger))
      .map(({ columnKey, source }) => {
        const entry = entries.get(source?.entryNumber ?? -1);
        const isGone =
          entry !== undefined && (entry.replacedIn === entry.downloadPath || isMissing(entry));
        return { label: record.label, columnKey, downloadPath: entry?.downloadPath ?? '', isGone };
      }),
  );
}
