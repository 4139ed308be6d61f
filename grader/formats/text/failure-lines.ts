import type { Millis, Proof } from '#harness';
import type { SourcePlace } from '../../engine/loader/stack-mapper.ts';
import type { FailureDetails, ResultRow } from '../../engine/grading/score.ts';
import { findPlaceOfRow, type ProofPlace } from '../../engine/recording/proof-code.ts';
import { shownRun, type ShownRun } from '../../engine/run/shown-run.ts';
import { MAX_TRACE_EVENTS } from '../../engine/run/trace-tail.ts';
import type { LabKit } from '../../kit/lab-kit.ts';
import { chooseAdvice, type Rule, type Violation } from '../../kit/monitor.ts';
import { commandLines, wrapText, type TerminalStyle } from './terminal-style.ts';
import { describeBlame } from './blame.ts';
import { firstDecisionLines } from './decision-lines.ts';
import { withoutLowerLayer } from './lower-layer.ts';
import { runTimelineLines } from './run-timeline.ts';
import { neededFaultLines, shrunkLines } from './shrunk-story.ts';
import { asksForPause, stretchLines } from './stretch-lines.ts';
import { findRule } from '../../engine/grading/order-failures.ts';
import { ASSERTION } from '../../engine/grading/verdict.ts';
import { isOverLimit } from '../../kit/costs.ts';

/** A scenario that failed, as a report tells of it. */
export type ReportedFailure = {
  readonly row: ResultRow;
  /** The step of the assignment that it belongs to. */
  readonly step: string;
  /** In how many more scenarios the same happens. */
  readonly otherCount: number;
  /** Other rules that the same part breaks, with one scenario each. */
  readonly otherRules?: readonly ReportedFailure[];
  /** Others have run too: that the same happens in none of them is worth a word. */
  readonly isOneOfMany?: boolean;
};

/** What is printed of a failure: one line of facts, all that explains it, or the run as well. */
export type Detail = 'brief' | 'explained' | 'whole';

const VERDICT_HEADLINES = {
  pass: 'passed',
  fail: 'could not be started',
  'not-started': 'the program came to a todo',
  vacuous: 'could not be judged',
  nondeterministic: 'one seed gave two different runs',
  hung: 'the program was stopped',
  broken: 'this scenario is broken, not your program',
} as const;

/** It is told by no monitor, and has no sentence of a lab. */
const RUN_ENDS_SENTENCE =
  'Every call returns to the application, and no loop runs without a pause.';

/** What the line that threw says needs neither the rule's sentence nor its question. */
const hasThrown = ({ failure }: ResultRow): boolean => failure?.violation?.rule === 'no-throw';

const lowerFirst = (text: string): string => text.charAt(0).toLowerCase() + text.slice(1);

/** "✗ one-vote (A1): a server votes at most once per term." */
function headlineOf({ row, step }: ReportedFailure, kit: LabKit): string {
  const rule = row.failure?.violation?.rule;
  if (row.failure?.interruptedBy) return `! ${row.id} (${step}): not graded`;
  if (rule === undefined) return `✗ ${row.id} (${step}): ${VERDICT_HEADLINES[row.verdict]}`;
  if (rule === ASSERTION) return `✗ ${row.id} (${step}): ${row.title}`;
  if (hasThrown(row)) return `✗ ${rule} (${step}): your program threw an error.`;
  const sentence = findRule(row, kit)?.sentence ?? RUN_ENDS_SENTENCE;
  // The steps of a lab below are others than those of this one.
  const place = findRule(row, kit)?.lab === undefined ? ` (${step})` : '';
  return `✗ ${rule}${place}: ${lowerFirst(sentence)}`;
}

/** The node that broke the rule, when, and in which scenarios. */
function placeLine({ row, otherCount, isOneOfMany = false }: ReportedFailure): string[] {
  const violation = row.failure && shownRun(row.failure)?.violation;
  const others = otherCount === 1 ? '1 more scenario' : `${otherCount} more scenarios`;
  if (!violation) return otherCount === 0 ? [] : [`the same happens in ${others}`];
  const who = violation.node ? `${violation.node}, ` : '';
  const alone = isOneOfMany ? `${row.id}, the only scenario that shows it` : row.id;
  const where = otherCount === 0 ? alone : `${row.id}, and ${others}`;
  return [`${who}at ${Number(violation.at.toFixed(3))} ms of ${where}`];
}

/** Where the student's program was, and who had called that. */
const sourceLines = (places: readonly SourcePlace[], { width }: TerminalStyle): string[] =>
  wrapText(
    places
      .slice(0, 3)
      .map(({ file, line, name }) => `${file}:${line}${name ? ` (${name})` : ''}`)
      .join(', called at ')
      .replace(/^(?=.)/, 'at '),
    width,
    '  ',
  );

/** A value that is longer than the line is cut where one of its fields ends. */
function cutAtField(line: string, width: number): string {
  if (line.length <= width) return line;
  const room = line.slice(0, width - 1);
  const end = Math.max(room.lastIndexOf(','), room.lastIndexOf(' '));
  return `${end > width / 2 ? room.slice(0, end) : room}…`;
}

/** The most lines of one row of a proof: names and values in it are the program's. */
const MAX_PROOF_LINES = 3;

function proofRow({ at, node, text }: Proof, nodeWidth: number, width: number): string[] {
  const head = `    ${at.toFixed(3).padStart(10)}  ${node.padEnd(nodeWidth)}  `;
  const indent = ' '.repeat(head.length);
  const lines = wrapText(text, width, indent);
  const shown = lines.slice(0, MAX_PROOF_LINES).map((line) => cutAtField(line, width));
  if (lines.length > shown.length) shown.push(`${indent}…`);
  return shown.map((line, i) => (i === 0 ? head + line.slice(head.length) : line));
}

/** "saved at labs/lab3-raft/raft.ts:153 (persist ← onRequestVote)", below the text of its row. */
function proofPlaceLines(place: ProofPlace, nodeWidth: number, style: TerminalStyle): string[] {
  const { verb, file, line, names } = place;
  const text = `${verb} at ${file}:${line} (${names.join(' ← ')})`;
  return wrapText(text, style.width, ' '.repeat(20 + nodeWidth)).map(style.dim);
}

/** The events that prove a violation, one in a row, each with the student's line behind it. */
export function proofLines(
  proof: readonly Proof[],
  style: TerminalStyle,
  places: readonly ProofPlace[] = [],
): string[] {
  const nodeWidth = Math.max(...proof.map(({ node }) => node.length));
  return proof.flatMap((one) => {
    const place = findPlaceOfRow(places, one);
    const below = place ? proofPlaceLines(place, nodeWidth, style) : [];
    return [...proofRow(one, nodeWidth, style.width), ...below];
  });
}

/** Perhaps one mistake breaks all of them, and another rule is nearer to it. */
function otherRuleLines({ otherRules = [] }: ReportedFailure, { width }: TerminalStyle): string[] {
  return otherRules.flatMap(({ row, step }) => {
    const { rule, text } = (row.failure && shownRun(row.failure)?.violation) ?? {};
    const [first = '', ...rest] = wrapText(
      `Also broken: ${rule} (${step}), in ${row.id}. ${text}`,
      width - 2,
      '  ',
    );
    return [first, ...rest.map((line) => `  ${line}`)];
  });
}

/** A rule of a later step is a real mistake, but perhaps not the one that has cost the points. */
function laterRuleLines(
  { id, failure }: ResultRow,
  rule: Rule | undefined,
  width: number,
): string[] {
  if (!failure?.explainsVacuous || !rule || rule.explainsVacuous) return [];
  const text = `${id} could not be judged. This rule of step ${rule.from} may be the reason.`;
  return wrapText(text, width, '  ');
}

/** The rule's page first; then that of the scenario, if it is about the same step of this lab. */
function readLines({ row, step }: ReportedFailure, kit: LabKit, isBelow: boolean): string[] {
  const isAboutRule = row.failure?.violation !== undefined && !hasThrown(row);
  if (!isAboutRule && row.verdict !== 'vacuous') return [];
  const own = row.steps.includes(step) && !isBelow ? [row.note] : [];
  const rule = findRule(row, kit);
  const violation = row.failure && shownRun(row.failure)?.violation;
  const pages = new Set([rule ? chooseAdvice(rule, violation).note : row.note, ...own]);
  // The rules and the scenarios of a suite may have no note.
  return [...pages]
    .filter(Boolean)
    .map(
      (page, i) => `  ${i === 0 ? 'Read:  ' : '       '}  notes/${page.replace(/(#|$)/, '.md$1')}`,
    );
}

const replayLines = ({ capsule, replay }: FailureDetails, style: TerminalStyle): string[] => {
  const command = capsule === undefined ? replay : `npm run replay ${capsule}`;
  return command === undefined ? [] : commandLines('  Replay:  ', command, style.width, style.bold);
};

/** The same run as a picture, in a browser. */
const pictureLines = ({ capsule }: FailureDetails, { width }: TerminalStyle): string[] =>
  capsule === undefined
    ? []
    : commandLines('  See it:  ', `npm run replay ${capsule} -- --open`, width);

/** Events that are shown without leaving any out. */
const MAX_WHOLE_TIMELINE = 120;
/** Of a longer run, so many events are shown up to the moment that matters. */
const EVENTS_BEFORE = 22;
/** A longer timeline is folded, and has only a few events besides its proof and its faults. */
const MAX_TIMELINE_LINES = 90;

/**
 * The moment to show of a long run. Some rules are judged at the end of a story: if all that proves
 * the violation was over long before, the events that came after it explain nothing.
 */
function findShownMoment({ tail }: ShownRun, { at, proof }: Violation): Millis {
  const until = tail.filter((event) => event.at <= at);
  const from = until.at(-EVENTS_BEFORE)?.at ?? 0;
  const last = Math.max(...proof.map((one) => one.at));
  return proof.length > 1 && last < from ? last : at;
}

function timelineLines(
  failure: FailureDetails,
  kit: LabKit,
  style: TerminalStyle,
  isBelow: boolean,
): string[] {
  const { eventsBeforeStop, trace, stretch } = failure;
  const tail = eventsBeforeStop ?? (trace?.isUntraced ? stretch?.tail : undefined);
  if (tail?.length) {
    const title = stretch
      ? 'A stretch of this run:'
      : 'Some events before the program was stopped:';
    const options = {
      width: style.width,
      unicode: style.unicode,
      ...kit.labels,
      foldsRepeats: false,
    };
    return ['', `  ${title}`, ...runTimelineLines({ tail, removedNodes: [] }, options)];
  }
  const whole = shownRun(failure);
  if (!whole || whole.tail.length === 0) return [];
  const layer = isBelow ? undefined : kit.lowerLayer;
  const run = layer ? { ...whole, tail: withoutLowerLayer(whole, layer) } : whole;
  const notice = `${layer?.name} are mostly left out. The replay shows them.`;
  const { width, unicode } = style;
  const { violation } = run;
  const first = whole.tail.at(-Math.min(MAX_TRACE_EVENTS, whole.tail.length));
  const partial = whole.eventCount > whole.tail.length && first && { completeFrom: first.at };
  const isShort = !violation || run.tail.length <= MAX_WHOLE_TIMELINE;
  const around = isShort
    ? {}
    : { around: { at: findShownMoment(run, violation), before: EVENTS_BEFORE, after: 2 } };
  const repeats = stretch && { foldsRepeats: false };
  const options = { width, unicode, ...kit.labels, ...around, ...partial, ...repeats };
  const lines = runTimelineLines(run, options);
  const few = violation && { at: findShownMoment(run, violation), before: 12, after: 0 };
  return [
    '',
    ...(run.tail.length < whole.tail.length ? wrapText(notice, width) : []),
    ...(few && lines.length > MAX_TIMELINE_LINES
      ? runTimelineLines(run, { ...options, around: few, foldsBroadcasts: true })
      : lines),
  ];
}

/** Why a scenario failed: what happened, its proof, a question, and only then the whole run. */
export function failureLines(
  reported: ReportedFailure,
  kit: LabKit,
  style: TerminalStyle,
  detail: Detail,
): string[] {
  const { row } = reported;
  const { failure } = row;
  if (!failure) return [];
  const { width } = style;
  const violation = shownRun(failure)?.violation;
  const rule = findRule(row, kit);
  const [head = '', ...more] = wrapText(headlineOf(reported, kit), width, '');
  const blame = describeBlame(row, rule);
  // If a lab below is to be fixed, questions about this one lead nowhere.
  const isHelpful = blame === undefined || rule?.lab !== undefined;
  // A report that ends with a question of its own needs no other.
  const hasQuestion = violation?.text.endsWith('?') || asksForPause(failure);
  const asks = !hasThrown(row) && isHelpful && !hasQuestion;
  const question = asks && rule && chooseAdvice(rule, violation).question;
  const facts = [
    ...(blame ? wrapText(blame, width, '').map(style.yellow) : []),
    style.bold(style.red(head)),
    ...more.map((line) => `  ${line}`),
    ...placeLine(reported).flatMap((line) => wrapText(line, width, '  ').map(style.dim)),
    ...wrapText(violation?.text ?? failure.text ?? 'There is no result.', width, '  '),
    ...sourceLines(failure.places, style),
  ];
  // A cost is a sum over the whole run: its last events explain nothing. An error names its line.
  const isTooCostly = row.costs?.some(isOverLimit);
  if (detail === 'brief') return [...facts, ...replayLines(failure, style)];
  return [
    ...facts,
    ...proofLines(violation?.proof ?? [], style, failure.proofPlaces),
    ...stretchLines(failure, style),
    ...(hasThrown(row) || isTooCostly ? [] : firstDecisionLines(failure.decisions ?? [], style)),
    ...laterRuleLines(row, rule, width),
    ...otherRuleLines(reported, style),
    ...(question ? wrapText(`Ask yourself: ${question}`, width, '  ') : []),
    ...(isHelpful ? readLines(reported, kit, blame !== undefined) : []),
    ...replayLines(failure, style),
    ...pictureLines(failure, style),
    ...neededFaultLines(failure, style),
    ...(detail === 'whole' && !isTooCostly
      ? timelineLines(failure, kit, style, blame !== undefined || rule?.lab !== undefined)
      : []),
    ...(detail === 'whole' ? shrunkLines(failure, style) : []),
  ];
}
