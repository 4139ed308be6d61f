import type { GradeReport } from '../../engine/saved/grade-reports.ts';
import { listProblems, listTests, SEEDS_CUT, type ReportWriter } from './results.ts';

/**
 * A cell of a table. A text that begins as a formula does would be computed by a spreadsheet, so it
 * gets an apostrophe.
 */
export function formatCell(value: string | number): string {
  if (typeof value === 'number') return String(value);
  const text = /^[=+\-@\t\r]/.test(value) ? `'${value}` : value;
  return /[",\n\r]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

const NOT_GRADED = 'not graded';

/** An empty cell is no grade: a spreadsheet would count any number. */
function totalCells(report: GradeReport): (string | number)[] {
  const { score, of, notGraded, seedsCut } = report;
  const message = [...listProblems(report), ...(seedsCut ? [SEEDS_CUT] : [])].join('\n');
  return notGraded === undefined ? [score, of, '', message] : ['', of, NOT_GRADED, message];
}

/** A row for each scenario, and one for the whole at the end. */
export const writeCsv: ReportWriter = (report) =>
  [
    ['lab', 'part', 'scenario', 'score', 'of', 'passed', 'message'],
    ...listTests(report).map((one) => [
      report.lab,
      one.part,
      one.id,
      one.isNotGraded ? '' : one.score,
      one.maxScore,
      one.isNotGraded ? NOT_GRADED : one.passed ? 'yes' : 'no',
      one.message,
    ]),
    [report.lab, '', 'total', ...totalCells(report)],
  ]
    .map((row) => row.map(formatCell).join(','))
    .join('\n');
