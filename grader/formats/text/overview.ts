import { formatCommand } from '../../course/format-command.ts';
import type { Grade } from '../../engine/parent/score/grade-result.ts';
import { sumScores, type PartScore } from '../../engine/parent/score/score.ts';
import type { Lab } from '../../labs/index.ts';
import { computeGradeStatus, type FinishedGrade } from './finished-grade.ts';
import { wrapText, type TerminalStyle } from './terminal-style.ts';
import { remarksOf } from './grade-report.ts';
import { fewSeedsLines, nextStepLines } from './next-step.ts';
import { formatScore, STOPPED_EARLY } from './score-lines.ts';
import {
  isComplete,
  isUnimplementedPart,
  isNotStarted,
  isUnfinished,
  lacksTotal,
} from '../../engine/parent/score/part-state.ts';
import { findUnfinishedLab } from '../../engine/parent/score/lab-status.ts';

/** Formats the overview of all labs. */

const NAME_WIDTH = 'Lab 7  Your own protocol'.length;
const SCORE_WIDTH = '  100/100'.length;

const formatSum = (grades: readonly Grade[]): string => {
  const { score, of } = sumScores(grades.flatMap(({ parts }) => parts));
  return (grades.some(lacksTotal) ? '?' : `${score}/${of}`).padStart(SCORE_WIDTH);
};

/** Formats a part's status, such as "A ✓", "B 12/30" or "C ·". */
const formatPart = (one: PartScore, { parts, omitted }: Grade): string => {
  if (isComplete(one)) return `${one.part.id} ✓`;
  const isUnimplemented = one.rows.every(isNotStarted) || isUnimplementedPart(one, parts);
  const hasFirstFailure = omitted?.rows[0]?.part === one.part.id;
  return `${one.part.id} ${isUnimplemented && !hasFirstFailure ? '·' : formatScore(one)}`;
};

/** Formats a lab's row, such as "Lab 1  RPC    67/100   A ✓  B ✓  C 12/25  D ·  E ·". */
export function labLine({ result, isSkeleton }: FinishedGrade, style: TerminalStyle): string {
  const { lab, rows, parts, buildErrors } = result;
  const name = `Lab ${lab.id.slice(3)}  ${lab.title}`.padEnd(NAME_WIDTH);
  const finished = parts
    .filter(({ part }) => !isUnfinished(part, result))
    .map((score) => formatPart(score, result));
  const progress =
    isSkeleton && rows.every(isNotStarted)
      ? 'not started'
      : [...finished, ...(result.unfinished ? [STOPPED_EARLY] : [])].join('  ');
  const state = buildErrors ? "can't be loaded" : progress;
  return `${style.bold(name)}${formatSum([result])}   ${state}`;
}

/** Finds the grade of the lab to work on next. @param last the lab that the student was in */
export function findNextLab(
  grades: readonly FinishedGrade[],
  last: Lab | undefined,
): FinishedGrade | undefined {
  const labs = grades.map((grade) => ({ grade, status: computeGradeStatus(grade) }));
  const current = last && labs.find(({ grade }) => grade.result.lab.id >= last.id);
  return findUnfinishedLab(labs, current)?.grade;
}

/** Suggests what to do next. */
function nextLines(
  grades: readonly FinishedGrade[],
  here: FinishedGrade | undefined,
  style: TerminalStyle,
): string[] {
  const unproven = grades.find(({ hasTooFewSeeds }) => hasTooFewSeeds);
  if (!here) return unproven ? fewSeedsLines(unproven.result.lab) : ['All labs are complete.'];
  const { lab, buildErrors } = here.result;
  const formatGrade = (target: string): string =>
    formatCommand(`grade ${target}`, '', style.commandPrefix);
  if (buildErrors) return [`Next: ${formatGrade(lab.id)} shows why your code can't be loaded.`];
  const { next } = computeGradeStatus(here);
  if (next?.lastResult !== 'failure') return nextStepLines(here, style);
  const { id } = next.part;
  const target = lab.id + id.toLowerCase();
  return [`Next: ${formatGrade(target)} shows what fails in part ${id} of ${lab.title}.`];
}

/** Formats the overview's footer: the total score, and what to do next. */
export function totalLines(
  grades: readonly FinishedGrade[],
  next: FinishedGrade | undefined,
  style: TerminalStyle,
): string[] {
  const remarks = new Set(grades.flatMap(remarksOf));
  const results = grades.map(({ result }) => result);
  const total = formatSum(results.filter(({ lab }) => !lab.elective));
  const electives = results.filter(({ lab, parts }) => lab.elective && parts.length > 0);
  const extra = electives.length > 0 ? `   +${formatSum(electives).trim()} elective` : '';
  return [
    style.bold('Total'.padEnd(NAME_WIDTH) + total) + extra,
    ...[...remarks].flatMap((text) => ['', ...wrapText(text, style.width).map(style.yellow)]),
    ...(grades.every(({ isOwnCode }) => isOwnCode) ? ['', ...nextLines(grades, next, style)] : []),
  ];
}
