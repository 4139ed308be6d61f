import type { Grade } from '../../engine/grade.ts';
import type { FailedStep } from '../../engine/saved/grade-reports.ts';
import type { ResultRow } from '../../engine/grading/score.ts';
import type { LabKit } from '../../kit/lab-kit.ts';
import { wrapText, type TerminalStyle } from './terminal-style.ts';
import { failureLines, type Detail, type ReportedFailure } from './failure-lines.ts';
import { ASSERTION } from '../../engine/grading/verdict.ts';
import { listFailures } from '../../engine/grading/order-failures.ts';

/**
 * What is said of a grade's failures: the one to fix first, with its run; then the other rules that
 * are broken, briefly.
 */
export function failureSections(
  result: Grade,
  kit: LabKit,
  style: TerminalStyle,
  verbose: boolean,
  detail: Detail = 'whole',
): string[] {
  if (result.unreadable) return unreadableLines(result.unreadable, style);
  const failures = listFailures(result, kit, verbose).map(({ row, step }) => ({
    row,
    step,
    otherCount: 0,
  }));
  if (verbose) return failures.flatMap((one) => ['', ...failureLines(one, kit, style, 'whole')]);
  const mistakes = groupByMistake(failures);
  const [first, ...later] = mistakes.filter(({ row }) => row.verdict !== 'broken');
  // What a run has not reached, because the program fails before that, explains nothing.
  // Those in later steps can wait: perhaps nobody has written these steps yet.
  const others = later.filter(({ row, step }) => row.verdict !== 'vacuous' && step === first?.step);
  const otherRules = first ? listOtherRules(first, later, others.slice(0, MAX_OTHERS)) : [];
  const context = { otherRules, isOneOfMany: result.rows.length > 1 };
  const broken = mistakes.filter(({ row }) => row.verdict === 'broken');
  return [
    ...(first ? ['', ...failureLines({ ...first, ...context }, kit, style, detail)] : []),
    ...otherFailureLines(others, kit, style),
    ...broken.flatMap((one) => ['', ...failureLines(one, kit, style, 'brief')]),
  ];
}

/** The failures in the order in which to fix them, for the commands that speak of them later. */
export const listFailedSteps = (result: Grade, kit: LabKit): FailedStep[] =>
  listFailures(result, kit).map(({ row, step }) => ({ scenario: row.id, step }));

/** The file that keeps the failure to fix first, if it came to a run that can be shown. */
export const findFirstCapsule = (result: Grade, kit: LabKit): string | undefined =>
  listFailures(result, kit).find(({ row }) => row.failure?.capsule)?.row.failure?.capsule;

/** What a program threw, wherever it was asked for; the line that holds it up; what is broken. */
function mistakeKey({ id, verdict, failure }: ResultRow): string {
  if (verdict === 'broken') return failure?.text ?? id;
  const place = failure?.places[0];
  const violation = failure?.violation;
  if (violation?.rule === ASSERTION) return id;
  if (!place || (verdict === 'fail' && violation?.rule !== 'no-throw'))
    return violation?.rule ?? id;
  return [
    verdict,
    place.file,
    place.line,
    violation?.text.replace(/^.*? threw in .*?: /, ''),
  ].join();
}

/** Of several that show one mistake, or break one rule, the first is told. */
function groupByMistake(failures: readonly ReportedFailure[]): ReportedFailure[] {
  const groups = new Map<string, ReportedFailure>();
  for (const one of failures) {
    const key = mistakeKey(one.row);
    const first = groups.get(key);
    groups.set(key, { ...(first ?? one), otherCount: first ? first.otherCount + 1 : 0 });
  }
  return [...groups.values()];
}

/**
 * The other rules that the part of the first failure breaks: several mistakes can lead to the first
 * failure, and fewer of them to all.
 * @param told those that get a section of their own, and so no line here
 */
function listOtherRules(
  first: ReportedFailure,
  later: readonly ReportedFailure[],
  told: readonly ReportedFailure[],
): ReportedFailure[] {
  const parts = [first.row.part, first.step.charAt(0)];
  const all = later.filter(({ row }) => row.failure?.violation && parts.includes(row.part));
  const ruleOf = ({ row }: ReportedFailure) => row.failure?.violation?.rule;
  return all.filter(
    (one, i) => ![first, ...told, ...all.slice(0, i)].map(ruleOf).includes(ruleOf(one)),
  );
}

/** The most other mistakes that are told: the first one often makes the others. */
const MAX_OTHERS = 4;

function otherFailureLines(
  others: readonly ReportedFailure[],
  kit: LabKit,
  style: TerminalStyle,
): string[] {
  if (others.length === 0) return [];
  const more = others.length - MAX_OTHERS;
  return [
    '',
    ...wrapText('Fix that one first. It may be the cause of what else fails:', style.width, ''),
    ...others
      .slice(0, MAX_OTHERS)
      .flatMap((one) => ['', ...failureLines(one, kit, style, 'brief')]),
    ...(more > 0 ? ['', `… and ${more} more; --verbose shows them all.`] : []),
  ];
}

/** The most mistakes of a text that are shown: the first one often makes the others. */
const MAX_SENTENCES = 3;

function unreadableLines(sentences: readonly string[], style: TerminalStyle): string[] {
  const more = sentences.length - MAX_SENTENCES;
  return [
    ...sentences.slice(0, MAX_SENTENCES).flatMap((one) => wrapText(one, style.width, '  ')),
    ...(more > 0 ? [`  … and ${more} more.`] : []),
    '  Fix this, and grade again: nothing could be run.',
  ];
}
