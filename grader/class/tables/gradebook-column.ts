/** Implements `--column`, which writes grades into an existing column of a platform's gradebook. */
import { formatCell, isFormula } from '../../formats/csv.ts';
import { UsageError } from '../../util/usage-error.ts';
import type { CsvLine } from './csv.ts';
import { isPointsPossible, type Roster } from './roster.ts';
import { countKnownHeaders } from './roster-columns.ts';
import { quote } from '../../uploads/submission/items.ts';
import { encodeText } from '../../util/decode-text.ts';

const simplify = (name: string): string =>
  name.normalize().toLowerCase().replaceAll(/\s+/g, ' ').trim();

const MAX_NAMED_COLUMNS = 30;

/** Prevents `Lab 1` from matching as a prefix of `Lab 10`, `Lab 1b`, `Lab 1.5` or `Lab 1-2`. */
const CONTINUES = /^[.,_/+-]?[\p{L}\p{M}\p{N}]/u;

/** Matches the suffixes that platforms append to an assignment's title. */
const PLATFORM_SUFFIX =
  /( \((\d+|real)\)|( points grade)? <[^<>]*>| points grade| \[[^[\]]*\] ?(\|\d+)?| ?\|\d+)$/;

export const findTitle = (name: string): string => simplify(name).replace(PLATFORM_SUFFIX, '');

const beginsWith = (name: string, words: string): boolean =>
  name.startsWith(words) &&
  !(/[\p{L}\p{M}\p{N}]$/u.test(words) && CONTINUES.test(name.slice(words.length)));

const findColumns = (header: readonly string[], fits: (name: string) => boolean): number[] =>
  header.flatMap((name, i) => (fits(simplify(name)) ? [i] : []));

/** Finds columns by their full header, falling back to the assignment title. */
export function findNamedColumns(header: readonly string[], typed: string): number[] {
  const wanted = simplify(typed);
  const exact = findColumns(header, (name) => name === wanted);
  return exact.length > 0 ? exact : findColumns(header, (name) => findTitle(name) === wanted);
}

/** Like `findNamedColumns`, but falls back to the columns that begin with `typed`. */
export function matchGradebookColumns(header: readonly string[], typed: string): number[] {
  const named = findNamedColumns(header, typed);
  return named.length > 0
    ? named
    : findColumns(header, (name) => beginsWith(name, simplify(typed)));
}

export const isSameName = (one: string, other: string): boolean =>
  simplify(one) === simplify(other);

const quoteColumns = (header: readonly string[], columns: readonly number[]): string =>
  columns
    .slice(0, MAX_NAMED_COLUMNS)
    .map((i) => quote(header[i] ?? ''))
    .join(', ');

/** Returns the index of the one column that matches `typed`. @throws UsageError */
function findOnlyColumn({ header, file }: Roster, typed: string): number {
  const wanted = simplify(typed);
  const found = matchGradebookColumns(header, typed);
  const [column, other] = found;
  if (column === undefined) {
    const similar = findColumns(header, (name) => name.includes(wanted));
    const hint =
      similar.length > 0
        ? `Did you mean ${quoteColumns(header, similar)}?`
        : `Its columns are ${quoteColumns(header, findColumns(header, Boolean))}.`;
    throw new UsageError(`No column in ${file} begins with ${quote(typed)}. ${hint}`);
  }
  if (other !== undefined) {
    const isWholeName = header.some((name) => simplify(name) === wanted);
    throw new UsageError(
      `Several columns in ${file} begin with ${quote(typed)}: ${quoteColumns(header, found)}. ` +
        (isWholeName ? 'Rename one of them.' : 'Pass more of the name to --column.'),
    );
  }
  return column;
}

/** Whether the column holds names or IDs, and has one for every student. */
function identifiesStudents({ header, columns, rows }: Roster, column: number): boolean {
  // Grades such as `EX` can look like names, so trust that guess only if the roster has no IDs.
  const canBeName = columns.ids.length === 0 || countKnownHeaders([header[column] ?? '']) > 0;
  return (
    [...columns.ids, ...(canBeName ? columns.names.flat() : [])].includes(column) &&
    rows.every((row) => isPointsPossible(row) || row[column]?.trim() || !row[0])
  );
}

/** Returns the index of the one grade column that matches `typed`. @throws UsageError */
export function findGradebookColumn(roster: Roster, typed: string): number {
  const column = findOnlyColumn(roster, typed);
  const shown = quoteColumns(roster.header, [column]);
  if (identifiesStudents(roster, column))
    throw new UsageError(`${shown} identifies students. Choose a grade column.`);
  if (/read only/.test(roster.rows.find(isPointsPossible)?.[column] ?? ''))
    throw new UsageError(`Canvas computes ${shown} itself. Choose an assignment's column.`);
  return column;
}

/** Parses a number such as `100`, `100.00`, `100,00` or `1,000.00`. */
function parsePoints(text = ''): number | undefined {
  if (/^[\d.]+e[+-]?\d+$/i.test(text)) return Number(text);
  const [, whole, part = '0'] =
    /^(\d[\d.,]*?)(?:[.,](\d\d?|\d{4,}))?$/.exec(text.normalize('NFKC').trim()) ?? [];
  return whole === undefined ? undefined : Number(`${whole.replaceAll(/\D/g, '')}.${part}`);
}

/**
 * Extracts the maximum score from a column header, such as Brightspace's `<Numeric MaxPoints:100>`
 * or Blackboard's `[Total Pts: 100 Score] |66120`.
 */
const MAXIMUM_IN_NAME =
  /MaxPoints:\s*([\d.,]+)|\[[^[\]:]*:[^[\]\d]*([\d.,]+)[^[\]]*\]\s*(?:\|\d+)?$/;

/** Returns a column's maximum score, if the gradebook export includes it. */
export function findColumnMaximum({ header, rows, columns }: Roster, column: number) {
  const [, brightspace, blackboard] = MAXIMUM_IN_NAME.exec(header[column]?.trim() ?? '') ?? [];
  const canvas = rows.find(isPointsPossible)?.[column];
  // Moodle worksheets and GitHub grade exports put the maximum in the next column.
  const hasNext = columns.Moodle !== undefined || /maxim|available/i.test(header[column + 1] ?? '');
  return parsePoints(brightspace ?? blackboard ?? canvas ?? (hasNext ? rows[0]?.[column + 1] : ''));
}

/**
 * Applies `changes` to the roster, and escapes formulas. The other cells keep their exact text.
 * @param omitted the indexes of the columns to leave out
 */
export function fillCells(
  { sheet, places }: Roster,
  changes: readonly ReadonlyMap<number, string>[],
  omitted: ReadonlySet<number>,
): Buffer {
  const { separator } = sheet;
  const byLine = new Map(places.map((place, row) => [place, changes[row]]));
  const formatLine = (
    { cells, written, end }: CsvLine,
    changed?: ReadonlyMap<number, string>,
  ): string => {
    const length = Math.max(cells.length, ...[...(changed?.keys() ?? [])].map((i) => i + 1));
    const all = Array.from({ length }, (_, i) => {
      const [cell = '', old = ''] = [cells[i], written[i]];
      if (!changed?.has(i) && !isFormula(cell)) return old;
      const text = formatCell(changed?.get(i) ?? cell, separator);
      return old.startsWith('"') && !text.startsWith('"') ? `"${text}"` : text;
    });
    const kept = cells[0] === 'sep=' ? all : all.filter((_, i) => !omitted.has(i));
    return kept.join(separator) + end;
  };
  const text = sheet.lines.map((line, i) => formatLine(line, byLine.get(i))).join('');
  return encodeText(sheet.mark + text, sheet.encoding);
}
