import type { RecheckedFailure } from '../../engine/saved/capsule.ts';
import type { RemainingFault, ShrunkRun } from '../../engine/host/protocol.ts';
import type { FailureDetails } from '../../engine/grading/score.ts';
import { commandLines, wrapText, type TerminalStyle } from './terminal-style.ts';
import { formatNodes } from './run-timeline.ts';
import { formatCount } from './format-count.ts';

/** What is said of the shortest run of a failure. Pure: the same run gives the same lines. */

/** A kind of fault, for one and for more of them; what is cut is a cut, however. */
const FAULT_NOUNS: Readonly<Record<string, readonly [one: string, more: string]>> = {
  crash: ['crash', 'crashes'],
  pause: ['pause', 'pauses'],
  'slow-disk': ['slow disk', 'slow disks'],
  'slow-node': ['slow node', 'slow nodes'],
  skew: ['wrong clock', 'wrong clocks'],
  timeout: ['early timer', 'early timers'],
  lost: ['loss', 'losses'],
  held: ['message held', 'messages held'],
  quick: ['quick message', 'quick messages'],
  altered: ['message altered', 'messages altered'],
  late: ['late message', 'late messages'],
  delay: ['late message', 'late messages'],
  again: ['duplicate', 'duplicates'],
  forged: ['scripted message', 'scripted messages'],
  network: ['bad network', 'bad networks'],
  dials: ['bad network', 'bad networks'],
};
const CUT_NOUNS = ['cut', 'cuts'] as const;

function countFaults(faults: readonly RemainingFault[]): string[] {
  const names = faults.map(({ kind }) => FAULT_NOUNS[kind] ?? CUT_NOUNS);
  return [...new Set(names)].map((name) =>
    formatCount(names.filter((one) => one === name).length, ...name),
  );
}

const countSent = (events: ShrunkRun['tail']): number =>
  events.filter((event) => event.type === 'send' && !event.forged).length;

/** What the run was shortened from, and how to see all of it. */
export function shrunkLines(
  { story, trace, replay, capsule }: FailureDetails,
  style: TerminalStyle,
): string[] {
  if (!story || !trace || story.runs === 0) return [];
  const { faults, tail, eventCount } = story;
  if (eventCount >= trace.eventCount) return [];
  const left =
    tail.length < eventCount
      ? formatCount(eventCount, 'event')
      : formatCount(countSent(tail), 'message');
  const events = formatCount(trace.eventCount, 'event');
  const before = `${events} and ${formatCount(faults.before, 'fault')}`;
  const after = [left, ...countFaults(faults.left)].join(', ');
  return [
    '',
    ...wrapText(`The grader shortened this run from ${before} to ${after}.`, style.width, '  '),
    ...(capsule !== undefined && replay !== undefined
      ? commandLines('  The long run: ', replay, style.width)
      : []),
  ].map(style.dim);
}

/** The most lines that name faults: the timeline has all. */
const MAX_FAULTS = 8;

/** "request m4 is held, 3 times": a program that repeats a message is not told of each of them. */
function foldRepeats(faults: readonly RemainingFault[]): string[] {
  const counts = new Map<string, number>();
  for (const { fault } of faults) {
    const text = fault.replace(/ \(the \d+[a-z]+\)/, '');
    counts.set(text, (counts.get(text) ?? 0) + 1);
  }
  return [...counts].map(([text, count]) => (count === 1 ? text : `${text}, ${count} times`));
}

/**
 * "n1 does not run here": a message to a node that was left out gets no answer. It changes nothing
 * that a client is missing to which nobody sends anything.
 */
function describeSilentNodes({ tail, removedNodes }: ShrunkRun): string | undefined {
  const receivers = new Set(tail.flatMap((event) => (event.type === 'send' ? [event.to] : [])));
  const silent = removedNodes.filter((node) => receivers.has(node));
  if (silent.length === 0) return undefined;
  return `${formatNodes(silent)} ${silent.length === 1 ? 'does' : 'do'} not run here`;
}

/** Said of a run without faults, except for messages that the scenario sends for others. */
function describeFaultlessRun(story: ShrunkRun): string {
  const { length } = story.faults.left;
  const silent = describeSilentNodes(story);
  if (length === 0)
    return silent === undefined
      ? 'It needs no fault: it happens even when no message is lost.'
      : `It needs no fault, but ${silent}.`;
  const messages = length === 1 ? 'message that' : `${length} messages that`;
  const needed = `It needs no fault, only the ${messages} the scenario sends`;
  return silent === undefined ? `${needed}.` : `${needed}, but ${silent}.`;
}

/** What the search for a shorter run has found out, and how it has ended. */
export const neededFaultLines = ({ story }: FailureDetails, style: TerminalStyle): string[] =>
  story ? [...testedFaultLines(story, style), ...searchEndLines(story, style)] : [];

/** "The grader made this fault on purpose: …", or a list of them, with what is known without. */
function namedFaultLines(
  faults: readonly RemainingFault[],
  [ofOne, ofAll]: readonly [string, string],
  { width }: TerminalStyle,
): string[] {
  const [first] = faults;
  if (!first) return [];
  if (faults.length === 1)
    return wrapText(`The grader made this fault on purpose: ${first.fault}. ${ofOne}`, width, '  ');
  const folded = foldRepeats(faults);
  const more = folded.length > MAX_FAULTS ? [`${folded.length - MAX_FAULTS} more`] : [];
  return [
    ...wrapText(`The grader made these faults on purpose. ${ofAll}`, width, '  '),
    ...[...folded.slice(0, MAX_FAULTS), ...more].flatMap((text) =>
      wrapText(`- ${text}`, width - 6, '').map((line, i) => `    ${i === 0 ? '' : '  '}${line}`),
    ),
  ];
}

const NEEDED = [
  'Your program must cope with it. Without it, the run breaks no rule.',
  'Your program must cope with them. Without any one of them, the run breaks no rule:',
] as const;
const UNTESTED = ['Your program must cope with it.', 'Your program must cope with them:'] as const;

/** What the failure needs: each of its faults was taken away alone, and the run has gone on. */
function testedFaultLines(story: ShrunkRun, style: TerminalStyle): string[] {
  const { faults, end, run, tail, faultyMessages } = story;
  if (!faultyMessages) return [];
  const { left } = faults;
  // It throws before anything is said.
  if (left.length === 0 && countSent(tail) === 0) return [];
  // What the scenario says in the name of others stands in the timeline.
  if (end === 'minimal' && left.every(({ kind }) => kind === 'forged'))
    return wrapText(describeFaultlessRun(story), style.width, '  ');
  if (left.some(({ isUntested }) => isUntested)) return namedFaultLines(left, UNTESTED, style);
  const others = new Set(left.map(({ ruleWithoutIt }) => ruleWithoutIt));
  const describeOther = (rule: string): [string, string] => {
    const breaks =
      rule === run.violation?.rule ? 'the same rule, but after more events' : `${rule} instead`;
    return [
      `Without it, the run breaks ${breaks}.`,
      `Without any one of them, the run breaks ${breaks}:`,
    ];
  };
  // Sorting puts `undefined` last.
  return [...others]
    .toSorted()
    .toReversed()
    .flatMap((rule) => {
      const alike = left.filter(({ ruleWithoutIt }) => ruleWithoutIt === rule);
      return namedFaultLines(alike, rule === undefined ? NEEDED : describeOther(rule), style);
    });
}

/** A run with more events than this is too long to read, however many faults it has. */
const MAX_READABLE_EVENTS = 1000;
const MAY_HAVE_MORE = 'so this run may contain more than it needs.';
const SEARCH_END_TEXTS: Readonly<Record<ShrunkRun['end'], string>> = {
  minimal: 'This run is long, but the search could leave out no further fault, call or node.',
  'no-gain': `The search for a shorter run stopped when it no longer gained much, ${MAY_HAVE_MORE}`,
  budget: `The search for a shorter run reached its limit, ${MAY_HAVE_MORE}`,
  aborted: `The search for a shorter run was stopped in a run that did not end, ${MAY_HAVE_MORE}`,
  'put-off': 'This run has not been shortened yet: `npm run replay` does that.',
  'not-possible': 'This run cannot be shortened, because the rule judges all of it.',
};

/** A search that was cut off always says so. Otherwise only a long run needs an explanation. */
function searchEndLines({ end, eventCount }: ShrunkRun, { width }: TerminalStyle): string[] {
  const isCutOff = end === 'no-gain' || end === 'budget' || end === 'aborted';
  const isSaid = isCutOff || eventCount > MAX_READABLE_EVENTS;
  return isSaid ? wrapText(SEARCH_END_TEXTS[end], width, '  ') : [];
}

const NOT_CHECKED = 'not checked: it would have taken too long. Its row below counts.';

/** What has become of the failures of the last grade. */
export function recheckLines(since: readonly RecheckedFailure[], style: TerminalStyle): string[] {
  const lines = since.map(({ capsule: { scenario, rule }, replay, isBroken }) => {
    const now = replay?.run.violation?.rule;
    if (isBroken) return style.red(`  ✗ ${scenario.padEnd(22)}  could not be run`);
    if (!replay) return style.dim(`  · ${scenario.padEnd(22)}  ${NOT_CHECKED}`);
    if (replay.run.unclaimed) return style.dim(`  · ${scenario.padEnd(22)}  not claimed`);
    if (replay.run.verdict === 'pass')
      return `${style.green(`  ✓ ${scenario.padEnd(22)}`)}  fixed since: ${rule}`;
    const other = now === undefined ? 'breaks no rule, but does not pass' : `breaks ${now} now`;
    const said = now === rule ? `still breaks ${rule}` : other;
    return `${style.red(`  ✗ ${scenario.padEnd(22)}`)}  ${said}`;
  });
  return [style.bold('The failures of the last grade, run first'), ...lines];
}
