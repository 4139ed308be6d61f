/** Reads a class roster exported from a course platform or a spreadsheet. */
import { UsageError } from '../../util/usage-error.ts';
import { isFilled, type CsvLine } from './csv.ts';
import { countKnownHeaders, findColumns, type RosterColumns } from './roster-columns.ts';
import { readSheet, type ReadOptions, type Sheet } from './read-sheet.ts';

export type Roster = {
  readonly file: string;
  readonly sheet: Sheet;
  readonly header: readonly string[];
  /** The nonempty rows below the header, padded to the same width. */
  readonly rows: readonly (readonly string[])[];
  /** Each row's index in `sheet.lines`. */
  readonly places: readonly number[];
  readonly columns: RosterColumns;
};

/** How many lines at the top of the file are searched for the header. */
const HEADER_SEARCH_LINES = 30;

const countFilled = ({ cells }: CsvLine): number => cells.filter(isFilled).length;

/** Finds the header, skipping title lines, which have few cells and no known column names. */
function findHeader(lines: readonly CsvLine[]): CsvLine | undefined {
  const counts = lines.map(countFilled).toSorted((a, b) => a - b);
  const usual = counts[(counts.length - 1) >> 1] ?? 0;
  const known = (line: CsvLine): number => countKnownHeaders(line.cells);
  return lines
    .slice(0, Math.min(HEADER_SEARCH_LINES, Math.max(1, lines.length - 1)))
    .filter((line) => countFilled(line) > usual / 2 && !line.cells[0]?.startsWith('sep='))
    .toSorted((a, b) => known(b) - known(a))[0];
}

/** Detects "Points Possible", one of the rows that Canvas puts between the header and students. */
export const isPointsPossible = (row: readonly string[]): boolean =>
  row.some((cell) => /^\s*Points\sPossible\s*$/.test(cell));

const SUMMARY = /^((grand|class) )?(totals?|average|median):?$/i;
/** Summary labels that could also be a person's name. */
const AMBIGUOUS_SUMMARY = /^(sum|mean):?$/i;

/** Detects a summary row such as "Total, , 21", which has a label but no other name or ID. */
export function isSummaryRow({ rows, columns }: Roster, row: number): boolean {
  const identifying = [...new Set([...columns.ids, ...columns.names.flat()])];
  const [label = '', ...others] = identifying.flatMap((one) => rows[row]?.[one]?.trim() || []);
  if (others.length > 0) return false;
  const lacksId = columns.ids.every((one) => !rows[row]?.[one]?.trim());
  if (AMBIGUOUS_SUMMARY.test(label)) return lacksId && columns.ids.length > 0;
  // In a bare list of logins, "total" could be a student.
  return SUMMARY.test(label) && (lacksId || identifying.length > 1);
}

/** Warns if a spreadsheet program has rounded IDs, turning 202601000123 into 2.02601E+11. */
export function warnAboutRoundedIds({ file, rows, columns }: Roster): string[] {
  const ids = rows.flatMap((row) => columns.ids.map((column) => row[column]?.trim() ?? ''));
  const id = ids.find((one) => /^\d([.,]\d+)?E\+\d+$/i.test(one));
  return id
    ? [`A spreadsheet program has rounded IDs in ${file}, such as ${id}. Export it again.`]
    : [];
}

/** @throws UsageError */
export function parseRoster(sheet: Sheet, file: string): Roster {
  const top = findHeader(sheet.lines.filter((line) => countFilled(line) > 0));
  const begin = top ? sheet.lines.indexOf(top) : Infinity;
  const places = sheet.lines.flatMap((line, i) => (i > begin && countFilled(line) > 0 ? [i] : []));
  if (!top || places.length === 0)
    throw new UsageError(
      `${file} lists no students. It needs a header row, followed by one row per student.`,
    );
  const lines = places.map((place) => sheet.lines[place]?.cells ?? []);
  const width = Math.max(top.cells.length, ...lines.map((row) => row.findLastIndex(isFilled) + 1));
  const pad = (row: readonly string[]) => Array.from({ length: width }, (_, i) => row[i] ?? '');
  const [header, rows] = [pad(top.cells), lines.map(pad)];
  const students = rows.filter((row) => !isPointsPossible(row));
  return { file, sheet, header, rows, places, columns: findColumns(header, students) };
}

/** Stops grade columns from identifying students. Text such as `EX` can look like a name. */
export function markGradeColumns(roster: Roster, graded: readonly number[]): Roster {
  const students = roster.rows.filter((row) => !isPointsPossible(row));
  return { ...roster, columns: findColumns(roster.header, students, graded) };
}

/** @throws UsageError */
export const readRoster = async (file: string, options?: ReadOptions): Promise<Roster> =>
  parseRoster(await readSheet(file, options), file);
