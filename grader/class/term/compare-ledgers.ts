/** Lists what a table loses when one of its ledgers replaces another. */
import type { Ledger, LedgerEntry, StudentRecord } from '../ledger/ledger.ts';
import { isSameCell } from '../tables/cells.ts';
import { isPlaceholder } from '../tables/statuses.ts';
import { composeCell, hasWithdrawnScore } from './manual-grades.ts';

export type ChangedGrade = {
  readonly label: string;
  readonly key: string;
  readonly before: string;
  readonly after: string;
  /** Whether the instructor had typed `before` into the table. */
  readonly wasEdit: boolean;
};

function readGrade(record: StudentRecord | undefined, key: string): string {
  const cell = record && !hasWithdrawnScore(record, key) ? composeCell(record, key) : '';
  return isPlaceholder(cell) ? '' : cell;
}

export function listChangedGrades(from: Ledger, to: Ledger): ChangedGrade[] {
  const everyone = [...from.students, ...to.students];
  const keys = everyone.flatMap(({ grades, manualEdits }) => [
    ...grades.flatMap(({ columnKey }) => columnKey || []),
    ...Object.keys(manualEdits),
  ]);
  // After a restore, a record's number may be reused. Namesakes can have the same ID.
  const identify = ({ number, id }: StudentRecord): string => `${number} ${id}`;
  const oldRecords = new Map(from.students.map((record) => [identify(record), record]));
  const newRecords = new Map(to.students.map((record) => [identify(record), record]));
  const labels = new Map(everyone.map((record) => [identify(record), record.label]));
  return [...new Set(keys)].flatMap((key) =>
    [...labels].flatMap(([student, label]) => {
      const old = oldRecords.get(student);
      const before = readGrade(old, key);
      const after = readGrade(newRecords.get(student), key);
      const wasEdit = old?.manualEdits[key] !== undefined;
      return isSameCell(before, after) ? [] : { label, key, before, after, wasEdit };
    }),
  );
}

export type ForgottenAttempt = {
  readonly label: string;
  readonly downloadPath: string;
  /** The parts that it was graded for. */
  readonly target: string;
};

/** Includes the attempts that didn't count, since a mistaken run may have been the only reason. */
export function listForgottenAttempts(from: Ledger, to: Ledger): ForgottenAttempt[] {
  const identify = ({ lab, attempt, digest }: LedgerEntry, item: string): string =>
    JSON.stringify([lab, attempt.name, digest, item]);
  const listItems = ({ gradeItems, resultKeys }: LedgerEntry) =>
    gradeItems ?? Object.keys(resultKeys);
  const kept = new Set(
    to.entries.flatMap((entry) => listItems(entry).map((item) => identify(entry, item))),
  );
  const labels = new Map(from.students.map(({ number, label }) => [number, label]));
  return from.entries.flatMap((entry) => {
    const { owners, attempt, downloadPath, lab } = entry;
    const label = owners.map((owner) => labels.get(owner)).join(' + ') || attempt.name;
    return listItems(entry).flatMap((item) => {
      const assignment = from.assignments?.find(({ name }) => name === item);
      if (kept.has(identify(entry, item)) || (assignment?.lab ?? lab) !== lab) return [];
      return { label, downloadPath, target: assignment?.target ?? item };
    });
  });
}
