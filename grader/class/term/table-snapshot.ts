/** A copy of what the table held before a run, which the audit compares the result with. */
import type { Cells } from '../tables/cells.ts';
import type { Ledger, SavedAssignment, SavedGrade, StudentRecord } from '../ledger/ledger.ts';
import { listHiddenItems } from './move-grades.ts';

export type RowSnapshot = Pick<StudentRecord, 'rosterRow' | 'manualEdits' | 'writtenScores'> & {
  /** The student's row in the previous table, with any edits. Undefined if it had no such row. */
  readonly cells: Cells | undefined;
  /** The same row as the previous run wrote it, without the edits since. */
  readonly uneditedCells: Cells | undefined;
  readonly overwritten: Cells;
  readonly grades: readonly Pick<SavedGrade, 'gradeItem' | 'lab' | 'columnKey' | 'score'>[];
};

export type TableSnapshot = {
  readonly columnKeys: readonly string[];
  readonly rosterKeys: readonly string[];
  readonly assignments: readonly SavedAssignment[];
  readonly decisionsPath: string | undefined;
  readonly hiddenItems: ReadonlySet<string>;
  readonly rows: ReadonlyMap<StudentRecord, RowSnapshot>;
};

/** Call after reading the instructor's edits, and before anything else changes the ledger. */
export function takeSnapshot(
  ledger: Ledger,
  hasTable: boolean,
  uneditedRows: ReadonlyMap<StudentRecord, Cells>,
): TableSnapshot {
  const copy = (record: StudentRecord): RowSnapshot => ({
    cells: hasTable && Object.keys(record.savedRow).length > 0 ? { ...record.savedRow } : undefined,
    uneditedCells: uneditedRows.get(record),
    rosterRow: { ...record.rosterRow },
    manualEdits: { ...record.manualEdits },
    writtenScores: structuredClone(record.writtenScores),
    overwritten: { ...record.overwritten },
    grades: record.grades.map((grade) => ({ ...grade })),
  });
  return {
    columnKeys: [...ledger.columnKeys],
    rosterKeys: ledger.layout.roster,
    assignments: structuredClone(ledger.assignments ?? []),
    decisionsPath: ledger.decisionsPath,
    hiddenItems: listHiddenItems(ledger),
    rows: new Map(ledger.students.map((record) => [record, copy(record)])),
  };
}
