/**
 * Links students to their records in the ledger (state saved by earlier runs), even if the roster
 * has changed. An `Owner` is a student or other submitter, together with their attempts.
 */
import type { Attempt } from '../download/read-hand-ins.ts';
import type { Memory, Owner, Owners } from '../people/find-owners.ts';
import { pairPeople, type Person } from '../people/same-person.ts';
import { normalizeId, splitName } from '../people/spelling.ts';
import type { Place } from '../people/teams.ts';
import { findExtension, type Listed } from './lateness.ts';
import { addRecord, type Ledger, type StudentRecord } from './ledger.ts';
import { isAbsent, listEntries } from './recall-attempts.ts';

export type Records = Map<Place, StudentRecord>;

/** Indexes records by `Place`: the roster row, or else a unique string, saved as `stranger`. */
export function placeRecords(ledger: Ledger, people: readonly Person[]): Records {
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

export function recallOwners(records: Records): Memory['findOwners'] {
  const byNumber = new Map(
    [...records].map(([place, { number, label }]) => [number, { place, label }]),
  );
  return (attempt) => {
    const numbers = new Set(listEntries(attempt).flatMap(({ owners }) => owners));
    return [...numbers].flatMap((number) => byNumber.get(number) ?? []);
  };
}

export const NOT_LISTED = 'Not on this roster.';

const NOBODY: Person = { name: '', ids: {}, others: {}, twin: '' };

/** Whether the person was ever on a roster: `twin`, which numbers identical rows, is then set. */
export const wasListed = ({ person }: StudentRecord): boolean => person.twin !== NOBODY.twin;

export function createFormerFinder(records: Records): Memory['findFormer'] {
  const formerStudents = [...records].filter(
    ([place, record]) => typeof place === 'string' && wasListed(record),
  );
  return (name) => {
    const [id, words] = [normalizeId(name), splitName(name).toSorted().join(' ')];
    const matches = formerStudents.filter(
      ([, { person }]) =>
        Object.values(person.ids).includes(id) || (words !== '' && person.name === words),
    );
    return matches.length === 1 ? matches.map(([place]) => place) : [];
  };
}

/** If a submitter has since been added to the roster, detaches and returns their old record. */
function takeUnlistedRecord(records: Records, { attempts }: Owner, usedPlaces: ReadonlySet<Place>) {
  const key = attempts
    .map(({ sender }) => sender.key)
    .find((sender) => records.has(sender) && !usedPlaces.has(sender));
  const record = records.get(key ?? '');
  if (key === undefined || !record || wasListed(record)) return undefined;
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
  const usedPlaces = new Set(owners.map(({ place }) => place));
  return owners.map((owner) => {
    const { place, row, id, label } = owner;
    const record =
      records.get(place) ??
      (row === undefined ? undefined : takeUnlistedRecord(records, owner, usedPlaces)) ??
      addRecord(ledger, id, NOBODY);
    records.set(place, record);
    record.stranger = typeof place === 'string' ? place : undefined;
    record.person = people[row ?? -1] ?? record.person;
    if (row === undefined && rosterIndex && wasListed(record))
      return { ...owner, id: record.id, label: record.label, remarks: [NOT_LISTED] };
    Object.assign(record, { id, label });
    return owner;
  });
}

/** Stores the roster's timestamp, which belongs to the student's last attempt on the platform. */
export function recordTimes(attempts: readonly Attempt[], listed: Listed) {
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
        entry.listed?.time || (isAbsent(attempt) || belongsToOtherAttempt ? '' : listed.time);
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
  const { owners, questions, matched } = result;
  const problems = new Map(questions.map(({ attempt, kind }) => [attempt, kind]));
  const isResolved = new Map(ledger.entries.map(({ number }) => [number, false]));
  for (const attempt of attempts)
    for (const entry of listEntries(attempt)) {
      const numbers = (matched.get(attempt) ?? []).flatMap((row) => records.get(row)?.number ?? []);
      if (!isAbsent(attempt) || entry.owners.length === 0)
        entry.owners = numbers.length > 0 ? numbers : entry.owners;
      entry.isStranger = problems.get(attempt) === 'unknown'; // Not on the roster.
      isResolved.set(entry.number, problems.get(attempt) !== 'doubt'); // A doubt needs review.
    }
  const attemptsByPlace = new Map(owners.map((owner) => [owner.place, owner.attempts]));
  for (const [place, record] of records) {
    const ownEntries = new Set(
      attemptsByPlace
        .get(place)
        ?.flatMap(listEntries)
        .map(({ number }) => number),
    );
    record.grades = record.grades.filter(
      ({ basis }) => !basis || ownEntries.has(basis.entry) || isResolved.get(basis.entry) === false,
    );
  }
}
