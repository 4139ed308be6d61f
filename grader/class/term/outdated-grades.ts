/** Finds outdated grades: scores that were computed before their column's tests changed. */
import type { Ledger, SavedGrade, StudentRecord } from './ledger.ts';
import { findManualGrade } from './manual-grades.ts';

export type OutdatedGrade = {
  readonly label: string;
  readonly columnKey: string;
  /** The download to regrade, relative to the table. Empty if the ledger doesn't know it. */
  readonly downloadPath: string;
};

/** Whether the column's tests have changed since this grade was computed. */
function isOutdated(grade: SavedGrade, record: StudentRecord, { assignments }: Ledger): boolean {
  const { gradeItem, lab, columnKey, source, isFixed } = grade;
  const latest = assignments?.findLast((one) => one.lab === lab && one.columnKey === columnKey);
  if (!latest || !source || isFixed || findManualGrade(record, columnKey) !== undefined)
    return false;
  return gradeItem !== latest.name || (source.version ?? latest.assumedVersion) !== latest.version;
}

/** Lists the outdated grades in all columns, because the instructor imports the whole table. */
export function listOutdatedGrades(ledger: Ledger): OutdatedGrade[] {
  const downloads = new Map(ledger.entries.map((entry) => [entry.number, entry.downloadPath]));
  return ledger.students.flatMap((record) =>
    record.grades
      .filter((grade) => grade.columnKey in record.savedRow && isOutdated(grade, record, ledger))
      .map(({ columnKey, source }) => ({
        label: record.label,
        columnKey,
        downloadPath: downloads.get(source?.entryNumber ?? -1) ?? '',
      })),
  );
}
