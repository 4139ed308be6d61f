/** Stores rows by column name, so that they stay valid when columns are added, removed or moved. */
import * as z from 'zod';
import { isFormula } from '../../formats/csv.ts';
import type { Roster } from './roster.ts';

/** A row's nonempty cells, by column key. */
export const Cells = z.record(z.string(), z.string());
export type Cells = z.infer<typeof Cells>;

const Keys = z.array(z.string());

/** The keys of a roster's columns, and which of those columns identify students. */
export const Layout = z.object({ roster: Keys, ids: Keys, name: Keys, others: Keys });
export type Layout = z.infer<typeof Layout>;

/** Trims a cell, and removes the apostrophe that escapes text resembling a formula. */
export const readCell = (cell = ''): string =>
  (cell.startsWith("'") && isFormula(cell.slice(1)) ? cell.slice(1) : cell).trim();

/** Returns a unique key per column. For example, the second `remarks` column is `2 remarks`. */
export function listKeys(header: readonly string[]): string[] {
  const counts = new Map<string, number>();
  return header.map((cell) => {
    const name = readCell(cell).replace(/ \(of [\d.]+\)$/, '');
    counts.set(name, (counts.get(name) ?? 0) + 1);
    return `${counts.get(name)} ${name}`;
  });
}

export const showKey = (key: string): string => key.replace(/^\d+ /, '');

export const readCells = (keys: readonly string[], row: readonly string[]): Cells =>
  Object.fromEntries(keys.map((key, i) => [key, readCell(row[i])]).filter(([, text]) => text));

/** Parses a numeric cell. Spreadsheets and platforms may write 3 as `3.00` or `3,00`. */
export const readNumber = (cell = ''): number | undefined =>
  /^[+-]?\d+([.,]\d+)?$/.test(cell) ? Number(cell.replace(',', '.')) : undefined;

export const isSameCell = (one = '', other = ''): boolean =>
  one === other || (readNumber(one) ?? NaN) === readNumber(other);

/** @param graded the column that receives the scores, which is never used to identify students */
export function describeLayout(roster: Roster | undefined, graded?: number): Layout {
  const keys = listKeys(roster?.header ?? ['student']);
  if (!roster) return { roster: keys, ids: keys, name: [], others: [] };
  const { ids, possibleIds, names, Moodle } = roster.columns;
  const [name = []] = names;
  // Moodle's participant numbers change with each assignment, so they aren't stable IDs.
  const lasting = ids.filter((column) => column !== Moodle);
  const known = lasting.length + name.length > 0 ? lasting : [ids[0] ?? possibleIds[0] ?? 0];
  const others = [...keys.keys()].filter((column) => ![...known, ...name].includes(column));
  const pick = (columns: readonly number[]): string[] =>
    columns.flatMap((column) => (column === graded ? [] : (keys[column] ?? [])));
  return { roster: keys, ids: pick(known), name: pick(name), others: pick(others) };
}

/** Returns the key for a new column appended after the roster's columns. */
export const addedColumnKey = (roster: Roster | undefined, name: string): string =>
  listKeys([...(roster?.header ?? ['student']), name]).at(-1) ?? '';
