/**
 * Sets aside what the ledger knows about a student's cells while a different assignment uses their
 * column. Each value is saved under a *label*: the name of its owner, and the column's key.
 */
import type { StudentRecord } from '../ledger/ledger.ts';

const CELL_FIELDS = ['rosterRow', 'overwritten', 'reportedConflicts'] as const;

/** Returns the first word of a grade item's labels. Before 1.6.0, it was the ID of the lab. */
export const toOwner = (name: string): string => `#${encodeURIComponent(name)}`;

/** Forgets which of a cell's gradebook values the instructor has reviewed or overwritten. */
export function forgetConflicts(record: StudentRecord, key: string): void {
  delete record.overwritten?.[key];
  delete record.reportedConflicts?.[key];
  delete record.askedValues?.[key];
}

export function suspendCell(record: StudentRecord, owner: string, key: string): void {
  const label = `${owner} ${key}`;
  const edit = record.manualEdits[key];
  const scores = record.writtenScores[key];
  if (edit === undefined && !scores && !record.reportedConflicts?.[key]) return;
  if (edit !== undefined) (record.suspendedEdits ??= {})[label] = edit;
  if (scores) (record.suspendedScores ??= {})[label] = scores;
  const values = CELL_FIELDS.map((field) => [field, record[field]?.[key] ?? '']);
  (record.suspendedCells ??= {})[label] = Object.fromEntries(values);
  delete record.manualEdits[key];
  delete record.writtenScores[key];
  forgetConflicts(record, key);
}

/** Sets aside only the export's value for a cell. */
export function suspendValue(record: StudentRecord, owner: string, key: string): void {
  const text = record.rosterRow[key];
  if (text) (record.suspendedCells ??= {})[`${owner} ${key}`] = { rosterRow: text };
  delete record.rosterRow[key];
}

export function resumeCell(record: StudentRecord, owner: string, key: string): void {
  const label = `${owner} ${key}`;
  const scores = record.suspendedScores?.[label];
  // A borrower's scores may have been imported, so they stay recognizable too.
  if (scores) record.writtenScores[key] = [...scores, ...(record.writtenScores[key] ?? [])];
  for (const field of CELL_FIELDS) {
    const text = record.suspendedCells?.[label]?.[field];
    if (text) record[field] = { ...record[field], [key]: text };
    else if (text === '') delete record[field]?.[key];
  }
  delete record.suspendedScores?.[label];
  delete record.suspendedCells?.[label];
  resumeEdit(record, label, key);
}

/** Restores the edit that was set aside under `label`, in the column `key`. */
export function resumeEdit(record: StudentRecord, label: string, key: string): void {
  const edit = record.suspendedEdits?.[label];
  if (edit !== undefined) record.manualEdits[key] ??= edit;
  delete record.suspendedEdits?.[label];
}
