import type { GradeReport } from '../practice/saved/grade-reports.ts';
import {
  describeReport,
  formatTotal,
  listProblems,
  listTests,
  listUnskippedTests,
  SEEDS_CUT,
  toRepositoryPath,
  type ReportWriter,
  type TestResult,
} from './results.ts';

/** Percent-encodes the characters that would end a workflow command. */
const escapeData = (text: string): string =>
  text.replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A');
const escapeProperty = (text: string): string =>
  escapeData(text).replaceAll(':', '%3A').replaceAll(',', '%2C');

/** GitHub shows at most this many error annotations per step. */
const MAX_ANNOTATIONS = 10;

type Annotation = {
  readonly title: string;
  readonly message: string;
  readonly place?: string | undefined;
};

function writeAnnotation({ title, message, place }: Annotation): string {
  const [, file, line] = /^(.*):(\d+)$/.exec(toRepositoryPath(place ?? '')) ?? [];
  const properties = [
    ...(file !== undefined && line !== undefined
      ? [`file=${escapeProperty(file)}`, `line=${line}`]
      : []),
    `title=${escapeProperty(title)}`,
  ];
  return `::error ${properties.join(',')}::${escapeData(message)}`;
}

/** The deduplication key: violations of the same rule at the same line count as one failure. */
const identifyFailure = ({ rule, place, summary }: TestResult): string =>
  rule !== undefined && place !== undefined ? `${rule} ${place}` : summary;

/** Lists each distinct failure. If the program can't be loaded, lists only the load errors. */
function listAnnotations(report: GradeReport): Annotation[] {
  const problems = listProblems(report).map((message) => ({
    title: report.lab,
    message,
    place: /^(.+?\.[cm]?[jt]s:\d+):/.exec(message)?.[1],
  }));
  const failed = report.errors ? [] : listUnskippedTests(report).filter(({ passed }) => !passed);
  const failures = [...new Set(failed.map(identifyFailure))].map((key) => {
    const [first, ...others] = failed.filter((one) => identifyFailure(one) === key);
    const more = others.length > 0 ? ` (and ${others.length} more)` : '';
    return { title: `${first?.name}${more}`, message: first?.message ?? '', place: first?.place };
  });
  return [...problems, ...failures];
}

/** Formats a GitHub Actions annotation for each failure, attached to its source line if known. */
export const writeAnnotations: ReportWriter = (report) => {
  const all = listAnnotations(report);
  const left = all.length - MAX_ANNOTATIONS;
  const notices = [
    formatTotal(report),
    ...(left > 0 ? [`${left} more not shown because of GitHub's limit: see the job summary.`] : []),
    ...(report.seedsCut ? [SEEDS_CUT] : []),
  ];
  return [
    ...all.slice(0, MAX_ANNOTATIONS).map(writeAnnotation),
    `::notice title=${report.lab}::${escapeData(notices.join('\n'))}`,
  ].join('\n');
};

/**
 * Escapes Markdown table separators and HTML, as well as any text that GitHub would turn into
 * links, formulas, mentions or emoji.
 */
const escapeCell = (text: string): string =>
  text
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll(/[\\`*_[\]|~$#@]|(?<=www)\.|:(?=\/\/|[\w+-]+:)|^[>+=-]/gi, String.raw`\$&`)
    .replaceAll('\n', '<br>');

/** Formats the Markdown job summary for `GITHUB_STEP_SUMMARY`. */
export const writeSummary: ReportWriter = (report) =>
  [
    `## ${report.lab}: ${formatTotal(report)}`,
    '',
    ...describeReport(report).split('\n').map(escapeCell),
    '',
    '| | points | scenario | |',
    '|---|---|---|---|',
    ...listTests(report).map(
      ({ passed, isSkipped, isNotGraded, score, maxScore, name, message }) => {
        const cells = [
          isNotGraded ? 'not graded' : `${score}/${maxScore}`,
          escapeCell(name),
          escapeCell(message),
        ];
        return `| ${[passed ? '✓' : isSkipped ? 'skipped' : '✗', ...cells].join(' | ')} |`;
      },
    ),
  ].join('\n');
