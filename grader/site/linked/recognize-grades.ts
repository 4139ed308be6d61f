/** Recognizes a table of students' grades by its columns, whatever the file is called. */
import { countKnownHeaders } from '../../class/people/roster-columns.ts';
import { parseCsv, SEPARATORS } from '../../class/tables/csv.ts';
import { parseWorkbook } from '../../class/tables/read-sheet.ts';
import { decodeText } from '../../engine/base/decode-text.ts';

type Row = readonly string[];

/** A title may come before the header. */
const MAX_HEADER_ROW = 10;
const SAMPLE_BYTES = 100_000;

const PERSONAL_ID = /student|user|login|net|sis|orgdefined/i;
const LAB_COLUMN = /\blab ?\d/i;
/** Gradebook exports end an assignment's title with its ID or type. */
const GRADE_COLUMN = /\b(grades?|marks?|scores?)\b|(\(\d+\)|\(Real\)|\|\d+)$/i;
const POINTS_COLUMN = /\b(points|pts|total|exam|midterm|final)\b/i;
const GRADE = /^(\d+([.,]\d+)?([eE][+-]?\d+)?\s*(%|\/\s*\d+)?|[A-F][+-]?)$/;

/** Whether a column identifies people, and another has their grades. */
function hasGrades(header: Row, rows: readonly Row[]): boolean {
  const scored = header.filter((_, column) => rows.some((row) => GRADE.test(row[column] ?? '')));
  const hasScoresIn = (title: RegExp): boolean => scored.some((name) => title.test(name));
  const identifiers = header.filter((name) => countKnownHeaders([name]) > 0);
  // `class` adds this column after the scores, whose own column can have any name.
  const isFromClass = scored.includes(header[header.lastIndexOf('remarks') - 1] ?? 'remarks');
  if (hasScoresIn(LAB_COLUMN)) return identifiers.length > 0 || header.includes('remarks');

  // Any data set can have an `id`, and a rubric has a `name` and `points`.
  const names = identifiers.filter((name) => !/id$/i.test(name) || PERSONAL_ID.test(name));
  if (isFromClass || hasScoresIn(GRADE_COLUMN)) return names.length > 0;
  return hasScoresIn(POINTS_COLUMN) && names.some((name) => !/^name$/i.test(name));
}

function isGradesTable(table: readonly Row[]): boolean {
  const rows = table.map((row) => row.map((cell) => cell.trim()));
  return rows
    .slice(0, MAX_HEADER_ROW)
    .some((header, index) => header.length > 1 && hasGrades(header, rows.slice(index + 1)));
}

export function isGradesText(bytes: Buffer): boolean {
  // End the sample with a line, because half a character would make the encoding look different.
  const lineEnd = bytes.length > SAMPLE_BYTES ? bytes.lastIndexOf('\n', SAMPLE_BYTES) : -1;
  const { text } = decodeText(bytes.subarray(0, lineEnd > 0 ? lineEnd : SAMPLE_BYTES));
  return SEPARATORS.some((separator) => isGradesTable(parseCsv(text, separator)));
}

export async function isGradesWorkbook(bytes: Buffer): Promise<boolean> {
  const sheet = await parseWorkbook(bytes, '').catch(() => undefined);
  return sheet !== undefined && isGradesTable(sheet.lines.map(({ cells }) => cells));
}
