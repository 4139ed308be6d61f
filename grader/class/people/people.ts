/** Looks up the rows of a roster by id and by name, each in a time that does not grow with it. */
import { isFilled } from '../tables/csv.ts';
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
  /** It is only what stands before the @ of an address, which others may have as their login. */
  readonly isMailbox?: true;
};

/** A row, and the words of its name, first name first. */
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
  /** By all letters of the name, beginning with any of its words. */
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

  /** The cells that have exactly this id. A login goes before the beginning of an address. */
  findId(id: string): readonly IdHit[] {
    const hits = this.#ids.get(normalizeId(id)) ?? [];
    const whole = hits.filter(({ isMailbox }) => !isMailbox);
    return whole.length > 0 ? whole : hits;
  }

  /** The names that have the same letters as these words together, in any order of their parts. */
  findName(words: readonly string[]): readonly NameHit[] {
    return this.#names.get(words.map(dropAccents).join('')) ?? [];
  }

  /** The rows whose name has this word. That is a hint, but never a proof. */
  findWord(word: string): readonly number[] {
    return this.#words.get(word) ?? [];
  }

  findParticipant(number: string): readonly number[] {
    return this.#participants.get(number) ?? [];
  }

  /** The rows whose group has the same words as this name, whatever its signs and accents are. */
  findGroup(name: string): readonly number[] {
    return this.#groups.get(splitPlainWords(name).join(' ')) ?? [];
  }

  /** Those of them whose group has the same signs, too. */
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

  /** The ids of a row, the best one first: a login is easier to know than a number. */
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

  /** Whether these rows list one student several times: with the same ids and the same name. */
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

  /** A gradebook can have lines that say something about its columns. */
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

  /** "Ada Lovelace (ada)" */
  describe(row: number): string {
    const name = this.findDisplayName(row);
    const line = `line ${(this.roster.places[row] ?? 0) + 1}`;
    const id = this.listIds(row).find((one) => one !== name) ?? line;
    return name === '' ? id : `${name} (${id})`;
  }
}
