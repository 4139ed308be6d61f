/** Report messages for scenarios that don't pass even though no rule was violated. */
import { describeEvent, type TraceEvent } from '#harness';
import { ANY_WITNESS, toTimeoutKey } from '../../../kit/story.ts';
import { formatInteger, formatMs } from '../../../kit/values.ts';
import type { ExceededLimit, TracedRun } from '../../protocol/messages.ts';

/** Reduces a crashed process's output to its first line and the error that caused the crash. */
export function summarizeError(text: string): string {
  const [first = '', ...rest] = text.split('\n');
  const error = rest.find((line) => /^\w*Error\b/.test(line));
  return error === undefined ? first : `${first}: ${error}`;
}

const REPLAY_ADVICE =
  'If another scenario fails, fix that one first. If none does, replay this scenario to see what ' +
  'your program does instead.';

/** Explains a `vacuous` verdict: no rule was violated, but a coverage condition was never met. */
export function explainMissedCoverage(
  runCount: number,
  conditions: Readonly<Record<string, string>>,
  missing: readonly string[],
  missReasons: Readonly<Record<string, string>>,
): string {
  const fallback =
    runCount === 1 ? 'this run broke no rule' : `${runCount} runs finished, and none broke a rule`;
  const reasons = new Set(missing.flatMap((name) => missReasons[name] ?? []));
  const happened = [...reasons].join('; ') || missReasons[ANY_WITNESS] || fallback;
  const needed = missing.map((name) => conditions[name]).join(', and ');
  // Capitalize the first word, unless it's a node name such as n1.
  const sentence = happened.replace(/^[a-z](?=[a-z]*\b)/, (first) => first.toUpperCase());
  const intro = `${sentence}. But this scenario can only judge a run in which ${needed}, and that `;
  const timeout = missing.flatMap((name) => missReasons[toTimeoutKey(name)] ?? []).slice(0, 1);
  const [outcome, advice] =
    runCount === 1
      ? ['did not happen here.', 'Grading also runs other seeds.']
      : ['never happened.', REPLAY_ADVICE];
  return [intro + outcome, ...timeout, advice].join(' ');
}

export function explainNondeterminism({
  first,
  second,
  divergence,
}: NonNullable<TracedRun['nondeterministic']>): string {
  const describe = (event: TraceEvent | undefined): string =>
    event ? `at ${event.at} ms ${describeEvent(event)}` : 'no further event';
  const where = divergence
    ? ` They diverge at event ${divergence.event}. One run: ${describe(divergence.one)}. ` +
      `The other: ${describe(divergence.other)}.`
    : '';
  return (
    `The same seed gave two different runs (${first} and ${second}).${where} ` +
    'A node must get all its input from its messages, its disk and Env.'
  );
}

const ENGINE_CRASHED =
  'the program crashed the JavaScript engine: does it build an array or string with more than ' +
  '100 million elements?';

const TRACE_TOO_LARGE =
  'the trace of the run became too large: does the program save or trace something very large?';

/** For each kind of exceeded limit: what the program did, and a debugging hint. */
const LIMIT_TEXTS = {
  memory: [
    (mib: number) => `used more than ${mib === 1024 ? '1 GiB' : `${mib} MiB`} of memory`,
    'does something grow without bound, or is there one very large allocation?',
  ],
  growing: [
    (items: number) => `added more than ${formatInteger(items)} items to collections in one event`,
    'does something grow without bound?',
  ],
  hung: [
    (ms: number) => `ran for ${ms / 1000} s without finishing`,
    'is there an infinite loop, or a loop that never awaits env.sleep?',
  ],
  slow: [
    (ms: number) => `had used ${(ms / 1000).toFixed()} s of CPU time in this scenario`,
    'is an expensive operation being repeated?',
  ],
} as const;

const KNOWN_LOOP = 'was in a loop that had reached the time limit in another run of this scenario';

/** Names the part of the tests that exceeded a limit. */
const nameChecker = ({ checker }: ExceededLimit): string =>
  checker?.rules[0] ? `the rule ${checker.rules.join(' or ')}` : 'the scenario itself';

export function describeExceededLimit(exceeded: ExceededLimit, isScenarioToBlame: boolean): string {
  const { kind, node, events, at, limit, isKnownLoop } = exceeded;
  if (kind === 'died') return ENGINE_CRASHED;
  if (kind === 'too-long') return TRACE_TOO_LARGE;
  const when = `at ${Number(at.toFixed(3))} ms (event ${events} of the run)`;
  const who = isScenarioToBlame ? nameChecker(exceeded) : node || 'the program';
  const [describe, hint] = LIMIT_TEXTS[kind];
  const what = isKnownLoop ? KNOWN_LOOP : describe(limit);
  return `${who}, ${when}, ${what}, and was stopped${isScenarioToBlame ? '' : `: ${hint}`}`;
}

/** Describes a message storm, in which the number of events is the problem, not their speed. */
export function describeStorm({ kind, events, at, limit }: ExceededLimit): string {
  const limitText = LIMIT_TEXTS[kind === 'memory' ? kind : 'slow'][0](limit);
  return (
    `Message storm: the run had ${formatInteger(events)} events in ${formatMs(at)}, and ` +
    `was stopped because it ${limitText}. Which code sends the most messages, and why?`
  );
}
