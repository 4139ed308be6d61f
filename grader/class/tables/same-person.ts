/** Finds the same students in two lists, such as last week's roster and today's. */
import * as z from 'zod';
import { describeLayout, readCells, type Cells, type Layout } from './cells.ts';
import { addTo } from './people.ts';
import type { Roster } from './roster.ts';
import { normalizeId, splitName } from './spelling.ts';

/** The name and IDs in a roster row, used to find the same student in a later roster. */
export const Person = z.object({
  /** The words of the name, sorted. */
  name: z.string(),
  /** The person's IDs, by column key. */
  ids: z.record(z.string(), z.string()),
  /** The remaining cells, used to distinguish students with the same name. */
  others: z.record(z.string(), z.string()),
  /** A sequence number that distinguishes otherwise identical rows. */
  twin: z.string(),
});
export type Person = z.infer<typeof Person>;

/** Extracts the identifying details from each row. */
export function describePeople(rows: readonly Cells[], layout: Layout): Person[] {
  const pick = (cells: Cells, keys: readonly string[]): Cells =>
    Object.fromEntries(keys.flatMap((key) => (cells[key] ? [[key, normalizeId(cells[key])]] : [])));
  const equals = new Map<string, Person[]>();
  const people = rows.map((cells) => {
    const words = layout.name.flatMap((key) => splitName(cells[key] ?? ''));
    const [ids, others] = [pick(cells, layout.ids), pick(cells, layout.others)];
    const person = { name: words.toSorted().join(' '), ids, others, twin: '' };
    addTo(equals, JSON.stringify(person), person);
    return person;
  });
  for (const twins of equals.values())
    for (const [i, one] of twins.entries())
      // For rows without IDs, include the number of duplicates. If that number changes, we can't
      // tell which row was added or removed, so none of them should match.
      one.twin = Object.keys(one.ids).length > 0 ? `${i}` : `${i}/${twins.length}`;
  return people;
}

export function describeRoster(roster: Roster, graded?: number): Person[] {
  const layout = describeLayout(roster, graded);
  return describePeople(
    roster.rows.map((row) => readCells(layout.roster, row)),
    layout,
  );
}

/** Counts the columns in which both rows have a value and the values differ. */
export const countConflicts = (one: Cells, other: Cells): number =>
  Object.keys(one).filter((key) => other[key] !== undefined && other[key] !== one[key]).length;

const hasNoConflict = (one: Person, other: Person): boolean =>
  countConflicts(one.ids, other.ids) === 0;

/**
 * Whether two people have more matching details than conflicting ones. This lets us recognize a
 * student whose name or ID has changed.
 */
function isMostlyEqual(one: Person, other: Person): boolean {
  const ids = Object.values(other.ids);
  const shared = new Set(Object.values(one.ids).filter((id) => ids.includes(id))).size;
  const words = other.name.split(' ');
  const hasSameWord = one.name.split(' ').some((word) => words.includes(word));
  const byName = one.name && other.name ? (hasSameWord ? 1 : -1) : 0;
  return shared + byName > countConflicts(one.ids, other.ids);
}

type Evidence = {
  /** Returns lookup keys. Two people are candidates if they share a key that nobody else has. */
  readonly list: (one: Person) => string[];
  readonly fits: (one: Person, other: Person) => boolean;
};

/** The ways to recognize a person, most reliable first. */
const EVIDENCE: readonly Evidence[] = [
  { list: (one) => [JSON.stringify(one)], fits: () => true },
  {
    list: ({ ids, name, twin }) => Object.values(ids).map((id) => JSON.stringify([id, name, twin])),
    fits: isMostlyEqual,
  },
  { list: ({ ids }) => Object.values(ids), fits: isMostlyEqual },
  { list: ({ name }) => (name ? [name] : []), fits: hasNoConflict },
  {
    list: ({ name, others }) =>
      name ? Object.entries(others).map((cell) => JSON.stringify([name, cell])) : [],
    fits: hasNoConflict,
  },
];

function indexPeople(people: readonly Person[], list: Evidence['list']): Map<string, number[]> {
  const places = new Map<string, number[]>();
  for (const [i, one] of people.entries())
    for (const key of new Set(list(one))) addTo(places, key, i);
  return places;
}

/** Lists the pairs of indexes that share a key which nobody else in either list has. */
function listCandidates(
  older: readonly Person[],
  newer: readonly Person[],
  list: Evidence['list'],
): { oldIndex: number; newIndex: number }[] {
  const oldIndexes = indexPeople(older, list);
  return [...indexPeople(newer, list)].flatMap(([key, [newIndex, newRival]]) => {
    const [oldIndex, oldRival] = oldIndexes.get(key) ?? [];
    if (oldIndex === undefined || newIndex === undefined) return [];
    return oldRival === undefined && newRival === undefined ? [{ oldIndex, newIndex }] : [];
  });
}

/** Maps each index in `newer` to the same person's index in `older`. Omits uncertain matches. */
export function pairPeople(
  older: readonly Person[],
  newer: readonly Person[],
): Map<number, number> {
  const oldNames = new Set(older.map(({ name }) => name));
  const newNames = new Set(newer.map(({ name }) => name));
  // If the ID and the name match different rows, one of the lists is wrong.
  const isSwapped = (before: Person, after: Person): boolean =>
    before.name !== after.name && newNames.has(before.name) && oldNames.has(after.name);

  const pairs = new Map<number, number>();
  const taken = new Set<number>();
  for (const { list, fits } of EVIDENCE) {
    if (pairs.size === Math.min(older.length, newer.length)) break;
    for (const { oldIndex, newIndex } of listCandidates(older, newer, list)) {
      if (pairs.has(newIndex) || taken.has(oldIndex)) continue;
      const before = older[oldIndex];
      const after = newer[newIndex];
      if (!before || !after || isSwapped(before, after) || !fits(before, after)) continue;
      pairs.set(newIndex, oldIndex);
      taken.add(oldIndex);
    }
  }
  return pairs;
}
