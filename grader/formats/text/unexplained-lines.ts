/** Mentions the failures that a report doesn't explain, because their code may be unwritten. */
import {
  hasFailed,
  isPassed,
  listUnimplementedParts,
} from '../../engine/parent/score/part-state.ts';
import {
  summarizeResult,
  type ResultSummary,
} from '../../engine/parent/explain/summarize-result.ts';
import { NO_THROW } from '../../kit/monitor.ts';
import { joinNames } from '../../kit/values.ts';
import type { FinishedGrade } from './finished-grade.ts';
import { formatCount } from './format-count.ts';
import { truncateLine } from './grade-lines.ts';
import { wrapText, type TerminalStyle } from './terminal-style.ts';
import { findFinishedStep } from './achievement-lines.ts';

const MAX_MESSAGE_WIDTH = 200;

/** An exception is the likeliest sign of a bug, and missed coverage is the least informative. */
const rankFailure = ({ verdict, failure }: ResultSummary): number =>
  failure?.rule === NO_THROW ? 0 : verdict === 'vacuous' ? 2 : 1;

/** Picks the failure that a short report quotes: one of this step's, if it has any. */
export function findQuotedFailure<T extends ResultSummary>(
  step: string,
  rows: readonly T[],
): T | undefined {
  const failed = rows.filter(hasFailed).toSorted((a, b) => rankFailure(a) - rankFailure(b));
  return failed.find(({ steps }) => steps.includes(step)) ?? failed[0];
}

/** Says how far a step is, in a sentence that is true whether or not the step has been written. */
export function describeStepSoFar(
  step: string,
  rows: readonly ResultSummary[],
  quotesFailure = true,
): string {
  const own = rows.filter(({ steps }) => steps.includes(step));
  const count = `${own.filter(isPassed).length} of ${formatCount(own.length, 'scenario')}`;
  const opening = `So far, step ${step} passes ${count}`;
  const first = findQuotedFailure(step, rows);
  if (!first) return `${opening}${own.every(isPassed) ? '' : ', because it reaches a todo'}.`;
  const name = own.includes(first) ? first.id : `${first.id} (${first.steps[0]})`;
  // An exception or a hang is a bug even in code that isn't finished.
  const isBug = first.failure?.rule === NO_THROW || first.verdict === 'hung';
  if (!quotesFailure && !isBug) return `${opening}. One that is left is ${name}.`;
  const text = first.failure?.text?.replaceAll(/\s+/g, ' ');
  const ending = text ? `: ${truncateLine(text, MAX_MESSAGE_WIDTH)}` : '.';
  return `${opening}, and the first failure is in ${name}${ending}`;
}

/** Says how to get the explanation of a failure, in case the step only seems to be unwritten. */
export const offerExplanation = (step: string, rows: readonly ResultSummary[]): string[] =>
  rows.some((row) => hasFailed(row) && row.steps.includes(step))
    ? [`If you have already written ${step}, grading that step by itself explains the failure.`]
    : [];

export function unexplainedLines(finished: FinishedGrade, style: TerminalStyle): string[] {
  const { result, cards } = finished;
  if (!cards) return [];
  const { rows, parts, omitted, unstartedStep } = result;
  const unimplemented = listUnimplementedParts(parts);
  const failed = rows.filter((row) => hasFailed(row) && row.verdict !== 'broken');
  const unexplained = omitted?.rows ?? failed.filter(({ part }) => unimplemented.has(part));
  const hasOtherFailure = failed.some((row) => !unexplained.includes(row));
  const step = unstartedStep ?? (hasOtherFailure ? undefined : unexplained[0]?.steps[0]);
  const summaries = rows.map((row) =>
    summarizeResult(unexplained.find(({ id }) => id === row.id) ?? row),
  );
  const others = new Set(unexplained.flatMap(({ steps }) => steps).filter((id) => id !== step));
  // A student who has just passed a step hasn't begun the next, so its failure would only alarm.
  const quotesFailure = findFinishedStep(finished) === undefined;
  return [
    ...(step === undefined
      ? []
      : [describeStepSoFar(step, summaries, quotesFailure), ...offerExplanation(step, summaries)]),
    ...(others.size > 0
      ? [`Later steps that don't pass yet include ${joinNames([...others].toSorted())}.`]
      : []),
    ...(omitted?.hasHiddenFailure ? ["A hidden scenario doesn't pass yet."] : []),
  ].flatMap((text) => wrapText(text, style.width));
}
