/** Links each student to their saved record in the ledger, even if the roster has changed. */
import type { Attempt } from '../download/attempt.ts';
import type { MatchHistory, Owner, Owners } from '../people/find-owners.ts';
import { pairPeople, type Person } from '../tables/same-person.ts';
import { normalizeId, splitName } from '../tables/spelling.ts';
import type { StudentKey } from '../people/teams.ts';
import { findExtension } from '../download/lateness.ts';
import { addRecord, type Ledger, type RosterTimes, type StudentRecord } from '../ledger/ledger.ts';
import { isOnlyInLedger, listEntries } from '../download/merge-attempts.ts';

export type Records = Map<StudentKey, StudentRecord>;

/** Keys each record by its roster row (a number) or, if it has none, by a unique string. */
export function indexRecords(ledger: Ledger, people: readonly Person[]): Records {
  const savedPeople = ledger.students.map(({ person }) => person);
  const indexByRow = pairPeople(savedPeople, people);
  const rowByIndex = new Map([...indexByRow].map(([row, i]) => [i, row]));
  const usedKeys = new Set(ledger.students.map(({ offRosterKey }) => offRosterKey));
  const records: Records = new Map();
  for (const [i, record] of ledger.students.entries()) {
    const uniqueId = usedKeys.has(record.id) ? `${record.id} #${record.number}` : record.id;
    const key = record.offRosterKey ?? uniqueId;
    record.offRosterKey = rowByIndex.has(i) ? undefined : key;
    usedKeys.add(record.offRosterKey);
    records.set(rowByIndex.get(i) ?? key, record);
  }
  return records;
}

/** Returns a lookup for the students that earlier runs matched to an attempt. */
export function createOwnerFinder(records: Records): MatchHistory['findPreviousOwners'] {
  const byNumber = new Map(
    [...records].map(([studentKey, { number, label }]) => [number, { studentKey, label }]),
  );
  return (attempt) => {
    const recordNumbers = new Set(listEntries(attempt).flatMap(({ owners }) => owners));
    return [...recordNumbers].flatMap((number) => byNumber.get(number) ?? []);
  };
}

export const NOT_ON_ROSTER = 'Not on this roster.';

/**
 * A placeholder for someone who was never on a roster. It can be recognized by its empty `twin`
 * field, which is always set for real roster rows.
 */
const NEVER_ON_ROSTER: Person = { name: '', ids: {}, others: {}, twin: '' };

export const wasOnRoster = ({ person }: StudentRecord): boolean =>
  person.twin !== NEVER_ON_ROSTER.twin;

/** Returns a lookup, by ID or name, for students who are no longer on the roster. */
export function createDroppedFinder(records: Records): MatchHistory['findDropped'] {
  const dropped = [...records].filter(
    ([studentKey, record]) => typeof studentKey === 'string' && wasOnRoster(record),
  );
  return (name) => {
    const id = normalizeId(name);
    const words = splitName(name).toSorted().join(' ');
    const matches = dropped.filter(
      ([, { person }]) =>
        Object.values(person.ids).includes(id) || (words !== '' && person.name === words),
    );
    return matches.length === 1 ? matches.map(([studentKey]) => studentKey) : [];
  };
}

/** If a student submitted before joining the roster, removes and returns their old record. */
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
 * Finds or creates each student's ledger record. Students who are no longer on the roster keep
 * their old ID and label.
 */
export function linkOwners(
  ledger: Ledger,
  records: Records,
  { owners, people: rosterIndex }: Owners,
  rosterPeople: readonly Person[],
): Owner[] {
  const ownerKeys = new Set(owners.map(({ studentKey }) => studentKey));
  return owners.map((owner) => {
    const { studentKey, row, id, label } = owner;
    const record =
      records.get(studentKey) ??
      (row === undefined ? undefined : takeOldRecord(records, owner, ownerKeys)) ??
      addRecord(ledger, id, NEVER_ON_ROSTER);
    records.set(studentKey, record);
    record.offRosterKey = typeof studentKey === 'string' ? studentKey : undefined;
    record.person = rosterPeople[row ?? -1] ?? record.person;
    if (row === undefined && rosterIndex && wasOnRoster(record))
      return { ...owner, id: record.id, label: record.label, remarks: [NOT_ON_ROSTER] };
    Object.assign(record, { id, label });
    return owner;
  });
}

/**
 * Copies a student's submission time and status from the roster to their ledger entries. The roster
 * has only the latest time, so never overwrite a saved time or apply it to an earlier attempt.
 */
export function saveRosterTimes(attempts: readonly Attempt[], times: RosterTimes) {
  const moodleAttempts = attempts.filter(({ sender }) => sender.platform === 'Moodle');
  const entries = attempts.flatMap(listEntries);
  for (const attempt of moodleAttempts.length > 0 ? moodleAttempts : attempts)
    for (const entry of listEntries(attempt)) {
      const belongsToOtherAttempt = entries.some(
        (other) =>
          other.lab === entry.lab &&
          other.digest !== entry.digest &&
          other.rosterTimes?.time === times.time,
      );
      const newTime = isOnlyInLedger(attempt) || belongsToOtherAttempt ? '' : times.time;
      const time = entry.rosterTimes?.time || newTime;
      // A status that mentions an extension applies to all of the student's attempts.
      const statusApplies = time === times.time || findExtension(times.status) !== undefined;
      const status = statusApplies ? times.status : (entry.rosterTimes?.status ?? '');
      if (times.time + times.status !== '') entry.rosterTimes = { ...times, time, status };
    }
}

/**
 * Removes the grades for attempts that their student no longer owns.
 * @param isResolved whether each entry's owner is known, by entry number
 */
function dropReassignedGrades(
  records: Records,
  owners: readonly Owner[],
  isResolved: ReadonlyMap<number, boolean>,
): void {
  const attemptsByStudent = new Map(owners.map((owner) => [owner.studentKey, owner.attempts]));
  for (const [studentKey, record] of records) {
    const entries = attemptsByStudent.get(studentKey)?.flatMap(listEntries);
    const ownEntries = new Set(entries?.map(({ number }) => number));
    // Keep a grade if the student owns the graded attempt, or if its owner is still unknown.
    const isKept = (entry: number) => ownEntries.has(entry) || isResolved.get(entry) === false;
    record.grades = record.grades.filter(({ source }) => !source || isKept(source.entryNumber));
  }
}

/** Saves who owns each attempt, and removes grades whose attempt was reassigned or excluded. */
export function saveOwners(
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
      entry.isOffRoster = problems.get(attempt) === 'unknown';
      isResolved.set(entry.number, problems.get(attempt) !== 'ambiguous');
    }
  dropReassignedGrades(records, owners, isResolved);
}
