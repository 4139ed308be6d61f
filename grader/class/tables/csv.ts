/**
 * Reads and writes CSV (RFC 4180) for spreadsheets and gradebook imports. We don't use csv-parse,
 * because a gradebook must be written back with each cell's original quoting.
 */
import { formatCell } from '../../formats/csv.ts';

/** Without this mark, some spreadsheets read a name like Zoë as ZoÃ«. */
export const BYTE_ORDER_MARK = '\uFEFF';

export const formatCsv = (rows: readonly (readonly (string | number)[])[]): string =>
  BYTE_ORDER_MARK +
  rows.map((row) => `${row.map((cell) => formatCell(cell)).join(',')}\r\n`).join('');

/** Spreadsheet programs choose the separator based on the system locale. */
export const SEPARATORS = ['\t', ';', ','] as const;
export type Separator = (typeof SEPARATORS)[number];

/** A parsed line, with enough detail to write it back unchanged. */
export type CsvLine = {
  readonly cells: readonly string[];
  /** The raw text of each cell, including any quotes. */
  readonly written: readonly string[];
  readonly end: string;
};

/** Captures a raw cell, its contents if it's quoted, and the separator or line ending after it. */
const cellPattern = (separator: Separator): RegExp =>
  new RegExp(
    String.raw`( *"([^"]*(?:""[^"]*)*)" *|[^${separator}\r\n]*)(${separator}|\r\n|\n|\r|$)`,
    'gy',
  );

/** Parses CSV line by line, including empty lines. */
export function* splitCsv(text: string, separator: Separator): Generator<CsvLine> {
  let [cells, written]: [string[], string[]] = [[], []];
  const content = text.replace(/^\uFEFF+/, '');
  for (const [, whole = '', quoted, end = ''] of content.matchAll(cellPattern(separator))) {
    cells.push(quoted?.replaceAll('""', '"') ?? whole);
    written.push(whole);
    if (end === separator) continue;
    if (end !== '' || written.length > 1 || whole !== '') yield { cells, written, end };
    [cells, written] = [[], []];
  }
}

export const isFilled = (cell: string): boolean => cell.trim() !== '';

/** Parses CSV into rows of cells, skipping blank rows. */
export const parseCsv = (text: string, separator: Separator = ','): string[][] =>
  Array.from(splitCsv(text, separator), ({ cells }) => [...cells]).filter((row) =>
    row.some(isFilled),
  );
