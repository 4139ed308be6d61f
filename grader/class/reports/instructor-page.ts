/** Builds the instructor's class overview: a self-contained HTML page with no scripts. */
import fs from 'node:fs';
import path from 'node:path';
import { formatCount } from '../../formats/text/format-count.ts';
import { ROOT } from '../../course/paths.ts';
import type { Rule } from '../../kit/monitor.ts';
import { escapeHtml } from '../../viewer/file/escape-html.ts';
import {
  describeStudent,
  type ClassList,
  type Student,
  listQuestions,
} from '../people/class-list.ts';
import type { JobResult } from '../job/grade-job.ts';
import type { GradeColumn } from '../grading/grade-class.ts';
import { readNumber } from '../tables/cells.ts';
import { noteManualGrade } from '../term/grades-table.ts';
import { formatMinutes, roundPoints, type Lateness } from '../download/lateness.ts';
import type { StudentGrade } from '../term/compute-grades.ts';

/** One student's grade in one column. */
export type ReportRow = {
  readonly student: Student;
  readonly grade: StudentGrade;
  readonly submission?: string;
  readonly time?: Lateness | undefined;
  /** The paths of the text report and of the page with the failing run's diagram. */
  readonly text?: string;
  readonly page?: string;
};

/** A table column: its heading, and a function that renders a row's cell as HTML. */
type Column<T> = readonly [string, (row: T) => string];

/** Renders an HTML table, omitting columns that are empty in every row. */
function formatTable<T>(kind: string, rows: readonly T[], all: readonly Column<T>[]): string {
  const columns = all.filter(([, cell]) => rows.some((row) => cell(row) !== ''));
  const head = columns.map(([heading]) => `<th scope="col">${heading}</th>`).join('');
  const body = rows.map(
    (row) => `<tr>${columns.map(([, cell]) => `<td>${cell(row)}</td>`).join('')}</tr>`,
  );
  return `<div class="${kind}"><table><thead><tr>${head}</tr></thead>
<tbody>${body.join('\n')}</tbody></table></div>`;
}

const formatBar = (count: number, most: number): string =>
  `<span class="bar" style="width:${((80 * count) / most).toFixed(1)}%"></span>${count}`;

/** Renders a histogram with up to ten buckets, plus one for a perfect score. */
function formatDistribution(scores: readonly number[], of: number): string {
  const step = Math.max(1, Math.ceil(of / 10));
  const starts = [
    of,
    ...Array.from({ length: Math.ceil(of / step) }, (_, i) => i * step).toReversed(),
  ];
  const ranges = starts.map((from, i) => {
    const next = starts[i - 1] ?? Infinity;
    const count = scores.filter((score) => score >= from && score < next).length;
    return { name: i === 0 || next - from <= 1 ? `${from}` : `${from}–${next - 1}`, count };
  });
  const most = Math.max(1, ...ranges.map(({ count }) => count));
  return formatTable('scores', ranges, [
    ['Points', ({ name }) => name],
    ['Students', ({ count }) => formatBar(count, most)],
  ]);
}

const MAX_RULES = 10;

function formatRules(results: readonly JobResult[], rules: readonly Rule[]): string {
  const counts = new Map<string, number>();
  for (const { scenarios } of results)
    for (const id of new Set(scenarios.flatMap(({ rule }) => rule ?? [])))
      counts.set(id, (counts.get(id) ?? 0) + 1);
  if (counts.size === 0) return '<p>No submission violates a rule.</p>';
  const rows = [...counts]
    .toSorted(([a, ofA], [b, ofB]) => ofB - ofA || (a < b ? -1 : 1))
    .slice(0, MAX_RULES)
    .map(([id, count]) => ({ id, count, rule: rules.find((one) => one.id === id) }));
  return formatTable('rules', rows, [
    [
      'Rule',
      ({ id, rule }) => `<code>${escapeHtml(id)}</code><br>${escapeHtml(rule?.sentence ?? '')}`,
    ],
    ['Students', ({ count }) => formatBar(count, results.length)],
  ]);
}

const formatLink = (file: string | undefined, text: string): string =>
  file
    ? `<a href="./${escapeHtml(file.split('/').map(encodeURIComponent).join('/'))}">${text}</a>`
    : '';

function formatLateness(time: Lateness | undefined): string {
  if (!time?.isLate) return '';
  const minutes = time.minutesLate;
  if (minutes === undefined) return escapeHtml(time.status.split(' - ').at(-1) || 'late');
  return formatMinutes(minutes);
}

function formatRemarks({ student, grade }: ReportRow): string {
  const { error, isCarriedOver, notes, problems } = grade;
  const remarks = [
    ...(error === undefined ? [] : [`Not graded: ${error}`]),
    ...(isCarriedOver ? ['The grade is from an earlier submission.'] : []),
    ...describeStudent(student),
    ...(grade.result?.substitutions ?? []),
    ...notes,
    ...problems,
    ...noteManualGrade(grade),
  ];
  const isMissing = remarks.length === 0 && student.attempts.length === 0;
  const text = isMissing ? 'No submission.' : remarks.join(' ');
  return text && `<small>${escapeHtml(text)}</small>`;
}

function formatColumn(name: string, rows: readonly ReportRow[], rules: readonly Rule[]): string {
  const results = rows.flatMap(({ grade }) => grade.result ?? []);
  // Skip rows with no graded submission, since a number there could be a spreadsheet total.
  const scores = rows
    .filter(({ grade }) => grade.result)
    .map(({ grade }) => [grade.manualGrade, grade.score] as const)
    .flatMap(([manual, score]) => (manual === undefined ? score : readNumber(manual)) ?? [])
    .toSorted((a, b) => a - b);
  const heading = `<h2>${escapeHtml(name)}</h2>`;
  const students = formatTable('students', rows, [
    ['Student', ({ student }) => escapeHtml(student.label)],
    ['Points', ({ grade }) => escapeHtml(`${grade.manualGrade ?? grade.score ?? '–'}`)],
    ['Submitted', ({ time }) => escapeHtml(time?.timeText ?? '')],
    ['Late', ({ time }) => formatLateness(time)],
    [
      'Files',
      ({ text, page }) => `${formatLink(text, 'report')} ${formatLink(page, 'run')}`.trim(),
    ],
    ['Remarks', formatRemarks],
  ]);
  if (!results[0] || scores.length === 0) return `${heading}<p>No grades yet.</p>${students}`;
  const middle = (scores[(scores.length - 1) >> 1] ?? 0) + (scores[scores.length >> 1] ?? 0);
  const median = roundPoints(middle / 2);
  const mean = scores.reduce((sum, score) => sum + score, 0) / scores.length;
  const late = rows.filter(({ time }) => time?.isLate).length;
  const andLate = late > 0 ? `, and ${late} submitted late` : '';
  const have = scores.length === 1 ? 'has' : 'have';
  return `${heading}
<p>${scores.length} of ${formatCount(rows.length, 'student')} ${have} a grade${andLate}.
The median is ${median} of ${results[0].of} points, and the mean is ${mean.toFixed(1)}.</p>
<div class="charts">
<div><h3>Distribution of scores</h3>${formatDistribution(scores, results[0].of)}</div>
<div><h3>Most commonly violated rules</h3>${formatRules(results, rules)}</div></div>
<h3>Students</h3>${students}`;
}

const STYLES = ['viewer/page/colors.css', 'class/reports/instructor-page.css'];

const readStyle = (file: string): string =>
  fs.readFileSync(path.join(ROOT, 'grader', file), 'utf8');

/** Matches a section of an existing page. Version 1.1.0 didn't write `data-table`. */
const SECTION = /<section(?: data-table="([^"]*)")?><h2>([^<]*)<\/h2>.*?<\/section>/gs;

/** @param earlier the existing page, whose sections for other columns and tables are preserved */
export function createInstructorPage(
  list: ClassList,
  columns: readonly GradeColumn[],
  rows: readonly ReportRow[],
  rules: ReadonlyMap<string, readonly Rule[]>,
  earlier: { readonly page: string; readonly table: string },
): string {
  const sections = columns
    .map((column) => ({ column, own: rows.filter(({ grade }) => grade.column === column) }))
    .filter(({ own }) => columns.length === 1 || own.some(({ submission }) => submission));
  const table = escapeHtml(earlier.table);
  const names = sections.map(({ column }) => escapeHtml(column.name));
  const others = [...earlier.page.matchAll(SECTION)].filter(
    ([, of = table, name = '']) => of !== table || !names.includes(name),
  );
  const all = new Set([...names, ...others.map(([, , name]) => name)]);
  const title = `Class overview: ${[...all].join(', ')}`;
  const questions = [...listQuestions(list)].map(
    ([name, text]) => `<li><b>${escapeHtml(name)}</b>: ${escapeHtml(text)}</li>`,
  );
  const parts = sections.map(
    ({ column, own }) =>
      `<section data-table="${table}">` +
      `${formatColumn(column.name, own, rules.get(column.lab) ?? [])}</section>`,
  );
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<meta name="viewport" content="width=device-width">
<title>${title}</title>
<style>${STYLES.map(readStyle).join('\n')}</style>
<main>
<h1>Class overview</h1>
<p>This page is for instructors. Give each student only their own folder. Scores and times are also
in <a href="hand-ins.csv">hand-ins.csv</a>. Times are in the platform's time zone.</p>
${questions.length > 0 ? `<h2>Needs review</h2><ul>${questions.join('\n')}</ul>` : ''}
${[...parts, ...others.map(([whole]) => whole)].join('\n')}
</main>
</html>
`;
}
