import type { GradeReport } from '../practice/saved/grade-reports.ts';
import {
  listProblems,
  listTests,
  SEEDS_CUT,
  type ReportWriter,
  type TestResult,
} from './results.ts';

/** Matches a signed number with dots or commas as separators, or a lone placeholder dash. */
const HARMLESS = /^[+-](\d+([.,]\d+)*|[.,]\d+)(e[+-]?\d+)? ?%? *$|^- *$/i;

/** Whether a spreadsheet would evaluate this string as a formula. */
export const isFormula = (text: string): boolean =>
  /^[=+\-@\t\r]/.test(text) && !HARMLESS.test(text);

/** Escapes a CSV cell. Formulas get a leading apostrophe, so spreadsheets treat them as text. */
export function formatCell(value: string | number, separator = ','): string {
  if (typeof value === 'number') return String(value);
  const text = isFormula(value) ? `'${value}` : value;
  const needsQuotes = /["\n\r]/.test(text) || text.includes(separator);
  return needsQuotes ? `"${text.replaceAll('"', '""')}"` : text;
}

const NOT_GRADED = 'not graded';

function formatPassed({ passed, isSkipped, isNotGraded }: TestResult): string {
  if (isNotGraded) return NOT_GRADED;
  if (isSkipped) return 'skipped';
  return passed ? 'yes' : 'no';
}

/**
 * Returns the cells of the total row. If the submission wasn't graded, the score is left empty so
 * that a spreadsheet doesn't count it as a real grade.
 */
function totalCells(report: GradeReport): (string | number)[] {
  const { score, of, notGraded, seedsCut } = report;
  const message = [...listProblems(report), ...(seedsCut ? [SEEDS_CUT] : [])].join('\n');
  return notGraded === undefined ? [score, of, '', message] : ['', of, NOT_GRADED, message];
}

/** Formats one row per scenario, followed by a row for the total. */
export const writeCsv: ReportWriter = (report) =>
  [
    ['lab', 'part', 'scenario', 'score', 'of', 'passed', 'message'],
    ...listTests(report).map((one) => [
      report.lab,
      one.part,
      one.id,
      one.isNotGraded ? '' : one.score,
      one.maxScore,
      formatPassed(one),
      one.message,
    ]),
    [report.lab, '', 'total', ...totalCells(report)],
  ]
    .map((row) => row.map((cell) => formatCell(cell)).join(','))
    .join('\n');
