/**
 * Rebuilds a grade table's missing ledger from the journal of grading results. A cell that matches
 * a logged score is treated as computed by the grader, and any other cell as a manual grade.
 */
import path from 'node:path';
import { UsageError } from '../../util/usage-error.ts';
import {
  parsePlainName,
  parsePlatformName,
  type ParsedName,
} from '../../uploads/download/platform-names.ts';
import type { Attempt } from '../download/attempt.ts';
import { isSuspectZero } from '../job/grade-job.ts';
import type { Journal, JournalLine } from '../grading/journal.ts';
import type { Owner } from '../people/find-owners.ts';
import { addTo } from '../tables/people.ts';
import { readNumber } from '../tables/cells.ts';
import { isPlaceholder } from '../tables/statuses.ts';
import type { LedgerEntry, Ledger, StudentRecord } from '../ledger/ledger.ts';
import type { Records } from './link-records.ts';
import { listEntries, attemptFromEntry } from '../download/merge-attempts.ts';

/** Parses a journal line's `student`, which is a submission's name without the file extension. */
export function parseUploadName(journalName: string): ParsedName {
  const name = path.posix.basename(journalName.replace(/\/\d$/, ''));
  return parsePlatformName(`${name}.zip`) ?? parsePlainName(name, false);
}

function createEntry(ledger: Ledger, name: string, lab: string): LedgerEntry {
  const { sender, moment, order, isLate } = parseUploadName(name);
  const origin = { name, folder: '', paths: [name, `${name}.zip`], uploads: [], modified: 0 };
  const attempt = { ...origin, sender, moment, order, ...(isLate !== undefined && { isLate }) };
  const defaults = { files: [], remarks: [], downloadPath: '', firstRun: 0, lastRun: 0 };
  // The digest is a placeholder: the code is no longer available to hash.
  const identity = { number: ++ledger.lastNumber, lab, digest: `of ${name}` };
  return { ...identity, attempt, ...defaults, modified: 0, owners: [], resultKeys: {} };
}

export type OldTable = {
  readonly journal: Journal;
  /** Whether the grade table still exists. If not, all grades are restored from the journal. */
  readonly hasTable: boolean;
  /** Maps a journal column to its lab and its column key in the table. */
  readonly findColumn: (name: string) => { lab: string; key: string } | undefined;
  /** Matches attempts to students, with or without the matches the instructor made by hand. */
  readonly matchToStudents: (
    attempts: readonly Attempt[],
    useManualMatches: boolean,
  ) => { owners: readonly Owner[]; records: Records };
};

const cellShowsScore = (record: StudentRecord, line: JournalLine, table: OldTable): boolean =>
  readNumber(record.manualEdits[table.findColumn(line.column)?.key ?? '']) === line.result.score;

/** Pairs each journal line with its ledger entry and student record, newest line first. */
function matchLinesToStudents(
  lines: ReadonlyMap<LedgerEntry, JournalLine[]>,
  table: OldTable,
  useManualMatches: boolean,
) {
  try {
    const rebuilt = [...lines.keys()].map(attemptFromEntry);
    const { owners, records } = table.matchToStudents(rebuilt, useManualMatches);
    return owners.flatMap(({ studentKey, attempts }) => {
      const record = records.get(studentKey);
      if (!record) return [];
      return attempts
        .flatMap(listEntries)
        .flatMap((entry) => (lines.get(entry) ?? []).map((line) => ({ record, entry, line })))
        .toReversed();
    });
  } catch (error) {
    // If matching fails, every existing score is preserved as a manual grade.
    if (error instanceof UsageError) return [];
    throw error;
  }
}

/** Records this journal line as a computed grade if it is the student's current grade. */
function importLine(record: StudentRecord, entry: LedgerEntry, line: JournalLine, table: OldTable) {
  const { column, key: resultKey, result } = line;
  const columnKey = table.findColumn(column)?.key ?? '';
  (record.writtenScores[columnKey] ??= []).unshift(result.score);
  const isCurrentGrade = table.hasTable
    ? cellShowsScore(record, line, table)
    : !record.grades.some((grade) => grade.gradeItem === column);
  if (!isCurrentGrade) return;
  delete record.manualEdits[columnKey];
  if (isSuspectZero(result)) return; // Version 1.0.0 scored some grader failures as zero.
  const source = { entryNumber: entry.number, resultKey, points: result.score, notes: [] };
  const target = { gradeItem: column, lab: entry.lab, columnKey };
  record.grades.push({ ...target, latePolicy: {}, source, score: result.score, remarks: [] });
  entry.resultKeys[column] = resultKey;
}

/** Creates an entry for each submission and lab in the journal, and groups the lines by entry. */
function groupLinesByEntry(ledger: Ledger, table: OldTable): Map<LedgerEntry, JournalLine[]> {
  const entries = new Map<string, LedgerEntry>();
  const linesByEntry = new Map<LedgerEntry, JournalLine[]>();
  for (const line of table.journal.history) {
    const lab = table.findColumn(line.column)?.lab;
    if (lab === undefined) continue;
    const key = `${lab} ${line.student}`;
    const entry = entries.get(key) ?? createEntry(ledger, line.student, lab);
    entries.set(key, entry);
    addTo(linesByEntry, entry, line);
  }
  return linesByEntry;
}

/** Drops the cells that aren't grades, and replaces IDs that are submission names. */
function cleanRecords(ledger: Ledger, entries: readonly LedgerEntry[]): void {
  const senderKeys = new Map(entries.map(({ attempt }) => [attempt.name, attempt.sender.key]));
  for (const record of ledger.students) {
    // Drop all remarks, since we can't tell the instructor's remarks from generated ones. They
    // remain available in the backup of the old table.
    for (const [key, text] of Object.entries(record.manualEdits))
      if (key === ledger.remarksColumnKey || isPlaceholder(text)) delete record.manualEdits[key];
    record.id = senderKeys.get(record.id) ?? record.id;
  }
}

/** Converts cells that match the journal from manual grades to computed grades. */
export function importOldTable(ledger: Ledger, table: OldTable): void {
  const linesByEntry = groupLinesByEntry(ledger, table);
  const entries = [...linesByEntry.keys()];
  cleanRecords(ledger, entries);
  if (entries.length === 0) return;

  for (const { record, entry, line } of matchLinesToStudents(linesByEntry, table, true))
    importLine(record, entry, line, table);
  // Try again without the manual matches, which may be newer than the table.
  const rosterMatches = table.hasTable ? matchLinesToStudents(linesByEntry, table, false) : [];
  for (const { record, entry, line } of rosterMatches)
    if (entry.resultKeys[line.column] === undefined && cellShowsScore(record, line, table))
      importLine(record, entry, line, table);

  for (const entry of entries)
    if (Object.keys(entry.resultKeys).length > 0) ledger.entries.push(entry);
}
