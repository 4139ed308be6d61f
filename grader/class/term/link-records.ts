/** Links students to their ledger records, even if the roster has changed since the last run. */
import type { Attempt } from '../download/read-hand-ins.ts';
import type { Memory, Owner, Owners } from '../people/find-owners.ts';
import { pairPeople, type Person } from '../people/same-person.ts';
import { normalizeId, splitName } from '../people/spelling.ts';
import type { Place } from '../people/teams.ts';
import { findExtension, type Listed } from './lateness.ts';
import { addRecord, type Ledger, type StudentRecord } from './ledger.ts';
import { isAbsent, listEntries } from './recall-attempts.ts';

export type Records = Map<Place, StudentRecord>;

/** Indexes each record by its roster row, or by a string key if the student isn't on the roster. */
export function placeRecords(ledger: Ledger, people: readonly Person[]): Records {
  const pairs = pairPeople(
    ledger.students.map(({ person }) => person),
    people,
  );
  const rows = new Map([...pairs].map(([row, i]) => [i, row]));
  const keys = new Set(ledger.students.map(({ stranger }) => stranger));
  const records: Records = new Map();
  for (const [i, record] of ledger.students.entries()) {
    const key =
      record.stranger ?? (keys.has(record.id) ? `${record.id} #${record.number}` : record.id);
    record.stranger = rows.has(i) ? undefined : key;
    keys.add(record.stranger);
    records.set(rows.get(i) ?? key, record);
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

export const wasListed = ({ person }: StudentRecord): boolean => person.twin !== NOBODY.twin;

export function createFormerFinder(records: Records): Memory['findFormer'] {
  const former = [...records].filter(
    ([place, record]) => typeof place === 'string' && wasListed(record),
  );
  return (name) => {
    const [id, words] = [normalizeId(name), splitName(name).toSorted().join(' ')];
    const found = former.filter(
      ([, { person }]) =>
        Object.values(person.ids).includes(id) || (words !== '' && person.name === words),
    );
    return found.length === 1 ? found.map(([place]) => place) : [];
  };
}

/** If a submitter has since been added to the roster, detaches and returns their old record. */
function takeUnlistedRecord(records: Records, { attempts }: Owner, taken: ReadonlySet<Place>) {
  const key = attempts
    .map(({ sender }) => sender.key)
    .find((one) => records.has(one) && !taken.has(one));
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
  { owners, people: listed }: Owners,
  people: readonly Person[],
): Owner[] {
  const taken = new Set(owners.map(({ place }) => place));
  return owners.map((owner) => {
    const { place, row, id, label } = owner;
    const record =
      records.get(place) ??
      (row === undefined ? undefined : takeUnlistedRecord(records, owner, taken)) ??
      addRecord(ledger, id, NOBODY);
    records.set(place, record);
    record.stranger = typeof place === 'string' ? place : undefined;
    record.person = people[row ?? -1] ?? record.person;
    if (row === undefined && listed && wasListed(record))
      return { ...owner, id: record.id, label: record.label, remarks: [NOT_LISTED] };
    Object.assign(record, { id, label });
    return owner;
  });
}

/** Stores the roster's timestamp, which belongs to the student's last attempt on the platform. */
export function recordTimes(attempts: readonly Attempt[], listed: Listed) {
  const moodleAttempts = attempts.filter(({ sender }) => sender.platform === 'Moodle');
  const all = attempts.flatMap(listEntries);
  for (const attempt of moodleAttempts.length > 0 ? moodleAttempts : attempts)
    for (const entry of listEntries(attempt)) {
      const belongsToOtherAttempt = all.some(
        (one) =>
          one.lab === entry.lab && one.digest !== entry.digest && one.listed?.time === listed.time,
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
  found: Owners,
  attempts: readonly Attempt[],
): void {
  const { owners, questions, matched } = found;
  const kinds = new Map(questions.map(({ attempt, kind }) => [attempt, kind]));
  const settled = new Map(ledger.entries.map(({ number }) => [number, false]));
  for (const attempt of attempts)
    for (const entry of listEntries(attempt)) {
      const numbers = (matched.get(attempt) ?? []).flatMap((row) => records.get(row)?.number ?? []);
      if (!isAbsent(attempt) || entry.owners.length === 0)
        entry.owners = numbers.length > 0 ? numbers : entry.owners;
      entry.isStranger = kinds.get(attempt) === 'unknown';
      settled.set(entry.number, kinds.get(attempt) !== 'doubt');
    }
  const byPlace = new Map(owners.map((one) => [one.place, one.attempts]));
  for (const [place, record] of records) {
    const own = new Set(
      byPlace
        .get(place)
        ?.flatMap(listEntries)
        .map(({ number }) => number),
    );
    record.grades = record.grades.filter(
      ({ basis }) => !basis || own.has(basis.entry) || settled.get(basis.entry) === false,
    );
  }
}
