/**
 * Links students to their records in the ledger (state saved by earlier runs), even if the roster
 * has changed. An `Owner` is a student or other submitter, together with their attempts.
 */
import type { Attempt } from '../download/read-hand-ins.ts';
import type { MatchHistory, Owner, Owners } from '../people/find-owners.ts';
import { pairPeople, type Person } from '../people/same-person.ts';
import { normalizeId, splitName } from '../people/spelling.ts';
import type { StudentKey } from '../people/teams.ts';
import { findExtension, type RosterTimes } from './lateness.ts';
import { addRecord, type Ledger, type StudentRecord } from './ledger.ts';
import { isOnlyInLedger, listEntries } from './merge-attempts.ts';

export type Records = Map<StudentKey, StudentRecord>;

/** Indexes records by `StudentKey`: the roster row, or else a unique string, saved as `stranger`. */
export function indexRecords(ledger: Ledger, people: readonly Person[]): Records {
  const indexByRow = pairPeople(
    ledger.students.map(({ person }) => person),
    people,
  );
  const rowByIndex = new Map([...indexByRow].map(([row, i]) => [i, row]));
  const usedKeys = new Set(ledger.students.map(({ stranger }) => stranger));
  const records: Records = new Map();
  for (const [i, record] of ledger.students.entries()) {
    const key =
      record.stranger ?? (usedKeys.has(record.id) ? `${record.id} #${record.number}` : record.id);
    record.stranger = rowByIndex.has(i) ? undefined : key;
    usedKeys.add(record.stranger);
    records.set(rowByIndex.get(i) ?? key, record);
  }
  return records;
}

export function createOwnerFinder(records: Records): MatchHistory['findPreviousOwners'] {
  const byNumber = new Map(
    [...records].map(([studentKey, { number, label }]) => [number, { studentKey, label }]),
  );
  return (attempt) => {
    const numbers = new Set(listEntries(attempt).flatMap(({ owners }) => owners));
    return [...numbers].flatMap((number) => byNumber.get(number) ?? []);
  };
}

export const NOT_ON_ROSTER = 'Not on this roster.';

const NOBODY: Person = { name: '', ids: {}, others: {}, twin: '' };

/** Whether the person was ever on a roster: `twin`, which numbers identical rows, is then set. */
export const wasOnRoster = ({ person }: StudentRecord): boolean => person.twin !== NOBODY.twin;

export function createDroppedFinder(records: Records): MatchHistory['findDropped'] {
  const formerStudents = [...records].filter(
    ([studentKey, record]) => typeof studentKey === 'string' && wasOnRoster(record),
  );
  return (name) => {
    const [id, words] = [normalizeId(name), splitName(name).toSorted().join(' ')];
    const matches = formerStudents.filter(
      ([, { person }]) =>
        Object.values(person.ids).includes(id) || (words !== '' && person.name === words),
    );
    return matches.length === 1 ? matches.map(([studentKey]) => studentKey) : [];
  };
}

/** If a submitter has since been added to the roster, detaches and returns their old record. */
function takeOldRecord(records: Records, { attempts }: Owner, ownerKeys: ReadonlySet<StudentKey>) {
  const key = attempts
    .map(({ sender }) => sender.key)
    .find((sender) => records.has(sender) && !ownerKeys.has(sender));
  const record = records.get(key ?? '');
  if (key === undefined || !record || wasOnRoster(record)) return undefined;
  records.delete(key);
  return record;
}

/**
 * Finds or creates a ledger record for each owner.
 * @returns the owners; students who have left the roster keep their previous ID and label
 */
export function linkOwners(
  ledger: Ledger,
  records: Records,
  { owners, people: rosterIndex }: Owners,
  people: readonly Person[],
): Owner[] {
  const ownerKeys = new Set(owners.map(({ studentKey }) => studentKey));
  return owners.map((owner) => {
    const { studentKey, row, id, label } = owner;
    const record =
      records.get(studentKey) ??
      (row === undefined ? undefined : takeOldRecord(records, owner, ownerKeys)) ??
      addRecord(ledger, id, NOBODY);
    records.set(studentKey, record);
    record.stranger = typeof studentKey === 'string' ? studentKey : undefined;
    record.person = people[row ?? -1] ?? record.person;
    if (row === undefined && rosterIndex && wasOnRoster(record))
      return { ...owner, id: record.id, label: record.label, remarks: [NOT_ON_ROSTER] };
    Object.assign(record, { id, label });
    return owner;
  });
}

/** Stores the roster's timestamp, which belongs to the student's last attempt on the platform. */
export function recordTimes(attempts: readonly Attempt[], listed: RosterTimes) {
  const moodleAttempts = attempts.filter(({ sender }) => sender.platform === 'Moodle');
  const entries = attempts.flatMap(listEntries);
  for (const attempt of moodleAttempts.length > 0 ? moodleAttempts : attempts)
    for (const entry of listEntries(attempt)) {
      const belongsToOtherAttempt = entries.some(
        (other) =>
          other.lab === entry.lab &&
          other.digest !== entry.digest &&
          other.listed?.time === listed.time,
      );
      const time =
        entry.listed?.time || (isOnlyInLedger(attempt) || belongsToOtherAttempt ? '' : listed.time);
      // A status that mentions an extension applies to all of the student's attempts.
      const isOwnStatus = time === listed.time || findExtension(listed.status) !== undefined;
      const status = isOwnStatus ? listed.status : (entry.listed?.status ?? '');
      if (listed.time + listed.status !== '') entry.listed = { ...listed, time, status };
    }
}

/** Records who owns each attempt, and removes grades whose attempt was reassigned or excluded. */
export function recordOwners(
  ledger: Ledger,
  records: Records,
  result: Owners,
  attempts: readonly Attempt[],
): void {
  const { owners, matchProblems, matched } = result;
  const problems = new Map(matchProblems.map(({ attempt, kind }) => [attempt, kind]));
  const isResolved = new Map(ledger.entries.map(({ number }) => [number, false]));
  for (const attempt of attempts)
    for (const entry of listEntries(attempt)) {
      const numbers = (matched.get(attempt) ?? []).flatMap((row) => records.get(row)?.number ?? []);
      if (!isOnlyInLedger(attempt) || entry.owners.length === 0)
        entry.owners = numbers.length > 0 ? numbers : entry.owners;
      entry.isStranger = problems.get(attempt) === 'unknown'; // Not on the roster.
      isResolved.set(entry.number, problems.get(attempt) !== 'ambiguous'); // A doubt needs review.
    }
  const attemptsByStudent = new Map(owners.map((owner) => [owner.studentKey, owner.attempts]));
  for (const [studentKey, record] of records) {
    const ownEntries = new Set(
      attemptsByStudent
        .get(studentKey)
        ?.flatMap(listEntries)
        .map(({ number }) => number),
    );
    record.grades = record.grades.filter(
      ({ basis }) => !basis || ownEntries.has(basis.entry) || isResolved.get(basis.entry) === false,
    );
  }
}
