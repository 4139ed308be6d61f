/** Indexes a roster for constant-time lookups by ID and by name. */
import { isFilled } from './csv.ts';
import { isPointsPossible, isSummaryRow, type Roster } from './roster.ts';
import {
  dropAccents,
  normalizeGroup,
  normalizeId,
  splitName,
  splitPlainWords,
} from './spelling.ts';

export type IdHit = {
  readonly row: number;
  readonly column: number;
  /** Only the local part of an email address matched, which could be someone else's login. */
  readonly isMailbox?: true;
};

/** A matching roster row and the student's name, split into words (given name first). */
export type NameHit = { readonly row: number; readonly words: readonly string[] };

export function addTo<K, V>(map: Map<K, V[]>, key: K, value: V): void {
  if (!map.get(key)?.push(value)) map.set(key, [value]);
}

export const listRows = (hits: readonly { readonly row: number }[]): number[] => [
  ...new Set(hits.map(({ row }) => row)),
];

const MAX_NAME_WORDS = 12;

export class People {
  readonly roster: Roster;
  readonly #ids = new Map<string, IdHit[]>();
  /** Keyed by every rotation of the name's words, joined without spaces or accents. */
  readonly #names = new Map<string, NameHit[]>();
  readonly #words = new Map<string, number[]>();
  readonly #participants = new Map<string, number[]>();
  readonly #groups = new Map<string, number[]>();

  /** @param idColumns the columns in which ids are looked up */
  constructor(roster: Roster, idColumns: readonly number[]) {
    this.roster = roster;
    const { Moodle = -1, group = -1 } = roster.columns;
    for (const [row, cells] of roster.rows.entries()) {
      if (isPointsPossible(cells) || isSummaryRow(roster, row)) continue;
      for (const column of idColumns) this.#addId(cells[column] ?? '', { row, column });
      for (const words of this.#listNames(row)) this.#addName({ row, words });
      const [number] = /\d+$/.exec(cells[Moodle]?.trim() ?? '') ?? [];
      if (number) addTo(this.#participants, number, row);
      const team = splitPlainWords(cells[group] ?? '').join(' ');
      if (team !== '') addTo(this.#groups, team, row);
    }
  }

  #addId(cell: string, hit: IdHit): void {
    const id = normalizeId(cell);
    const [, mailbox] = /^(\S+)@\S+$/.exec(id) ?? [];
    if (/[\p{L}\p{N}]/u.test(id)) addTo(this.#ids, id, hit);
    if (mailbox) addTo(this.#ids, normalizeId(mailbox), { ...hit, isMailbox: true });
  }

  #addName(hit: NameHit): void {
    const words = hit.words.map(dropAccents);
    const keys = words.map((_, i) => [...words.slice(i), ...words.slice(0, i)].join(''));
    for (const key of new Set(keys)) addTo(this.#names, key, hit);
    for (const word of new Set(words)) addTo(this.#words, word, hit.row);
  }

  #listNames(row: number): string[][] {
    const cells = this.roster.rows[row] ?? [];
    return this.roster.columns.names
      .map((parts) => parts.flatMap((column) => splitName(cells[column] ?? '')))
      .filter((words) => words.length > 0 && words.length <= MAX_NAME_WORDS);
  }

  /** Finds the cells with this ID. A full match takes priority over an email's local part. */
  findId(id: string): readonly IdHit[] {
    const hits = this.#ids.get(normalizeId(id)) ?? [];
    const whole = hits.filter(({ isMailbox }) => !isMailbox);
    return whole.length > 0 ? whole : hits;
  }

  /** Finds a full name, ignoring spaces, accents and whether the first or last name comes first. */
  findName(words: readonly string[]): readonly NameHit[] {
    return this.#names.get(words.map(dropAccents).join('')) ?? [];
  }

  /** Finds the rows whose name contains this word. That alone is never enough for a match. */
  findWord(word: string): readonly number[] {
    return this.#words.get(word) ?? [];
  }

  findParticipant(number: string): readonly number[] {
    return this.#participants.get(number) ?? [];
  }

  /** Finds the members of the group with this name, ignoring symbols and accents. */
  findGroup(name: string): readonly number[] {
    return this.#groups.get(splitPlainWords(name).join(' ')) ?? [];
  }

  /** Like `findGroup`, but symbols such as `+` and `#` must match too. */
  findExactGroup(name: string): readonly number[] {
    const wanted = normalizeGroup(name);
    return this.findGroup(name).filter((row) => normalizeGroup(this.readGroup(row)) === wanted);
  }

  readGroup(row: number): string {
    const { rows, columns } = this.roster;
    return rows[row]?.[columns.group ?? -1]?.trim().normalize() ?? '';
  }

  listNameWords(row: number): string[] {
    return this.#listNames(row).flat().map(dropAccents);
  }

  /** Lists a row's IDs, most recognizable first: logins, then email addresses, then numbers. */
  listIds(row: number): string[] {
    const { rows, columns } = this.roster;
    const ids = (columns.ids.length > 0 ? columns.ids : columns.possibleIds)
      .map((column) => rows[row]?.[column]?.trim().replace(/^#/, '') ?? '')
      .filter(isFilled);
    const participant = rows[row]?.[columns.Moodle ?? -1]?.trim();
    const rate = (id: string): number => {
      if (id === participant || /\s/.test(id)) return 3;
      return /\p{L}/u.test(id) ? Number(id.includes('@')) : 2;
    };
    return ids.toSorted((a, b) => rate(a) - rate(b));
  }

  /** Whether all these rows are the same student, with identical IDs and names. */
  areSame(rows: readonly number[]): boolean {
    const describe = (row: number): string =>
      JSON.stringify([this.listIds(row), this.#listNames(row)]);
    const [first = -1, other] = rows;
    if (other === undefined) return rows.length === 1;
    const { ids } = this.roster.columns;
    return (
      ids.length > 0 && this.listIds(first).length > 0 && new Set(rows.map(describe)).size === 1
    );
  }

  /** Whether the row is a student, rather than gradebook metadata or totals. */
  isStudent(row: number): boolean {
    const hasName = this.findDisplayName(row) !== '' || this.listIds(row).length > 0;
    return (
      hasName && !isPointsPossible(this.roster.rows[row] ?? []) && !isSummaryRow(this.roster, row)
    );
  }

  findDisplayName(row: number): string {
    const cells = this.roster.rows[row] ?? [];
    const names = this.roster.columns.names.map((parts) =>
      parts
        .map((column) => cells[column]?.trim())
        .join(' ')
        .trim(),
    );
    return names.find(isFilled) ?? '';
  }

  /** Formats a student as "Ada Lovelace (ada)". */
  describe(row: number): string {
    const name = this.findDisplayName(row);
    const line = `line ${(this.roster.places[row] ?? 0) + 1}`;
    const id = this.listIds(row).find((one) => one !== name) ?? line;
    return name === '' ? id : `${name} (${id})`;
  }
}
