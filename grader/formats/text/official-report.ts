/**
 * The report of an official grade. A student gets only one, and may be unable to replay its tests,
 * so it explains every mistake, and never assumes that failing code is unwritten. Does no I/O.
 */
import { listFailures } from '../../engine/parent/explain/order-failures.ts';
import type { Grade } from '../../engine/parent/grade.ts';
import { hasFailed, isNotStarted, isPassed } from '../../engine/parent/score/part-state.ts';
import type { GradedScenario, PartScore } from '../../engine/parent/score/score.ts';
import type { LabKit } from '../../kit/lab-kit.ts';
import type { Part } from '../../kit/manifest.ts';
import { joinNames } from '../../kit/values.ts';
import { groupBy } from '../../util/group-by.ts';
import { costLines, selectCosts } from './cost-lines.ts';
import { failureLines, headlineOf, summarizeFailure } from './failure-lines.ts';
import { failureSections, mistakeKey } from './failures.ts';
import type { FinishedGrade } from './finished-grade.ts';
import { formatCount } from './format-count.ts';
import { joinSections, remarksOf, substitutionLines } from './grade-report.ts';
import { partLines, scoreLine } from './score-lines.ts';
import { wrapText, type TerminalStyle } from './terminal-style.ts';

/** Scenarios that fail in the same way. `row` is the one to explain, and `step` is its step. */
export type Mistake = {
  readonly row: GradedScenario;
  readonly step: string;
  readonly rows: readonly GradedScenario[];
};

/** Shrinking takes seconds, so only this many mistakes get a shrunk run, code and a timeline. */
const MAX_DETAILED = 8;
const MAX_OTHER_MESSAGES = 4;

const CAVEAT =
  'One bug can cause several failures. A scenario stops at its first failure, which can hide a ' +
  'second bug.';

const sumLostPoints = (rows: readonly GradedScenario[]): number =>
  rows.reduce((sum, { points, score }) => sum + points - score, 0);

/** Whether a part is an optional challenge in which nothing works, so that it cost nothing. */
const isSkipped = ({ part, rows }: PartScore, counted: readonly Part[]): boolean =>
  !counted.some(({ id }) => id === part.id) && !rows.some(isPassed);

function listRelevantRows({ rows, parts }: Grade, counted: readonly Part[]): GradedScenario[] {
  const skipped = parts.filter((one) => isSkipped(one, counted)).map(({ part }) => part.id);
  return rows.filter(({ part }) => !skipped.includes(part));
}

/**
 * Lists the distinct mistakes whose details may be shown, in the order in which to fix them.
 * @param counted the parts that count toward the grade
 */
export function listMistakes(grade: Grade, kit: LabKit, counted: readonly Part[]): Mistake[] {
  const relevant = listRelevantRows(grade, counted);
  const failures = listFailures(grade, kit, true).filter(
    ({ row }) => row.failure && relevant.includes(row),
  );
  return [...groupBy(failures, ({ row }) => mistakeKey(row)).values()].map((group) => ({
    ...group[0],
    rows: group.map(({ row }) => row),
  }));
}

/** Chooses the mistakes to explain in full: the first, and then those that cost the most. */
export function chooseDetailed([first, ...others]: readonly Mistake[]): Mistake[] {
  const costliest = others.toSorted((a, b) => sumLostPoints(b.rows) - sumLostPoints(a.rows));
  return first ? [first, ...costliest].slice(0, MAX_DETAILED) : [];
}

/** Formats a cost such as "22 points". */
type DescribeCost = (rows: readonly GradedScenario[]) => string;

function describeCost(rows: readonly GradedScenario[], counted: readonly Part[]): string {
  const isCounted = (row: GradedScenario): boolean => counted.some(({ id }) => id === row.part);
  const points = sumLostPoints(rows.filter(isCounted));
  const extra = sumLostPoints(rows.filter((row) => !isCounted(row)));
  return [
    ...(points > 0 || extra === 0 ? [formatCount(points, 'point')] : []),
    ...(extra > 0 ? [formatCount(extra, 'extra point')] : []),
  ].join(' and ');
}

function describeUnwritten({ failure, unclaimed, isEdited, part }: GradedScenario): string {
  if (unclaimed) return `Part ${part} has steps that your program doesn't claim.`;
  if (isEdited === false) return `Part ${part} hasn't been started.`;
  const [place] = failure?.places ?? [];
  const step = failure?.step === undefined ? `Part ${part}` : `Step ${failure.step}`;
  const where = place ? ` at ${place.file}:${place.line}` : '';
  return `${step} is still to do: your program reached a todo${where}.`;
}

/** Accounts for the lost points: a row for each mistake, and for what can't be explained. */
function overviewLines(
  rows: readonly GradedScenario[],
  mistakes: readonly Mistake[],
  costOf: DescribeCost,
  kit: LabKit,
  { width }: TerminalStyle,
): string[] {
  const unexplained = rows.filter((row) => hasFailed(row) && !row.failure);
  const names = joinNames(unexplained.map(({ id }) => id));
  const causes = [
    ...mistakes.map((mistake, i) => {
      const headline = headlineOf({ ...mistake, otherCount: 0 }, kit).replace(/^\S+ /, '');
      return `${costOf(mistake.rows)}: failure ${i + 1}, ${headline}`;
    }),
    ...(unexplained.length > 0
      ? [`${costOf(unexplained)}: The suite doesn't show what went wrong in ${names}.`]
      : []),
    ...[...groupBy(rows.filter(isNotStarted), describeUnwritten)].map(
      ([reason, group]) => `${costOf(group)}: ${reason}`,
    ),
  ];
  if (causes.length === 0) return [];
  return [
    'Where the points went:',
    ...causes.flatMap((text) =>
      wrapText(text, width - 4).map((line, i) => `${i === 0 ? '  ' : '    '}${line}`),
    ),
    ...(mistakes.length > 0 ? wrapText(CAVEAT, width) : []),
  ];
}

/** Two bugs can break one rule, so this quotes the scenarios that say something else about it. */
function otherMessageLines({ rows }: Mistake, { width }: TerminalStyle): string[] {
  const toPattern = (row: GradedScenario): string =>
    summarizeFailure(row).text.replaceAll(/\S*\d\S*|"[^"]*"/g, '');
  return [...groupBy(rows, toPattern).values()]
    .slice(1, 1 + MAX_OTHER_MESSAGES)
    .flatMap(([row]) => wrapText(`In ${row.id}: ${summarizeFailure(row).text}`, width, '  '));
}

function mistakeLines(
  mistakes: readonly Mistake[],
  costOf: DescribeCost,
  kit: LabKit,
  style: TerminalStyle,
): string[][] {
  const detailed = chooseDetailed(mistakes);
  return mistakes.flatMap((mistake, i) => {
    const { row, step, rows } = mistake;
    const names = joinNames(rows.map(({ id }) => id));
    const heading = `Failure ${i + 1} of ${mistakes.length} cost ${costOf(rows)}, in ${names}.`;
    const detail = detailed.includes(mistake) ? 'whole' : 'explained';
    return [
      [
        ...wrapText(heading, style.width),
        ...failureLines({ row, step, otherCount: 0 }, kit, style, detail),
      ],
      otherMessageLines(mistake, style),
    ];
  });
}

/**
 * Formats an overview, each mistake, the parts, and the score on the last line.
 * @param counted the parts that count toward the grade
 */
export function officialReportLines(
  finished: FinishedGrade,
  counted: readonly Part[],
  kit: LabKit,
  style: TerminalStyle,
): string[] {
  const { result } = finished;
  const remarks = remarksOf(finished).map((text) => wrapText(text, style.width));
  const score = [scoreLine(finished, style)];
  if (result.buildErrors)
    return joinSections([failureSections(result, kit, style, false), ...remarks, score]);

  const isLeftOut = (part: PartScore): boolean => isSkipped(part, counted);
  const rows = listRelevantRows(result, counted);
  const mistakes = listMistakes(result, kit, counted);
  const costOf: DescribeCost = (group) => describeCost(group, counted);
  return joinSections([
    overviewLines(rows, mistakes, costOf, kit, style),
    substitutionLines(result, style),
    ...mistakeLines(mistakes, costOf, kit, style),
    ...remarks,
    partLines(result, style, false, undefined, 'rows', Infinity, isLeftOut),
    costLines(selectCosts(result.parts), undefined, style),
    score,
  ]);
}
