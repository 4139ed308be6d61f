/** Runs the `hasty` play with the visitor's client, and checks it against Lab 1's rules. */
import { shorten, type Plain, type TraceEvent } from '../../../../labs/harness/index.ts';
import { createAtLeastOnceServer } from '../../../../labs/lab1-rpc/at-least-once-server.ts';
import { startWith } from '../../../../labs/lab1-rpc/node.ts';
import { network } from '../../../../labs/lab1-rpc/plays/network.ts';
import { isMessage } from '../../../../labs/lab1-rpc/types.ts';
import { runOnce } from '../../../engine/run/run.ts';
import type { LabKit, NodeProgram, RunOutcome } from '../../../kit/lab-kit.ts';
import { NO_THROW } from '../../../kit/monitor.ts';
import type { Story } from '../../../kit/story.ts';
import { kit } from '../../../labs/lab1-rpc/story/index.ts';
import type { ExampleArrow, ExampleCall, ExampleRun } from './example-run.ts';
import { findTypedLine, setClientText } from './typed-client.ts';

const TITLES = ['deposit 10 for alice', 'balance of bob'];
const PYTHON_OPERATORS = ' In TypeScript, “and” is &&, “or” is ||, and “not” is !.';
const LIMITS = { events: 2000, time: 60_000 };
const MAX_ARROWS = 8;
/** How many ms to keep running after the scenario ends, so that the late reply arrives. */
const EXTRA_RUN_MS = 100;

const refuse = (): never => {
  throw new Error('the worked example has only the given bank');
};

const start = startWith({
  createServer: createAtLeastOnceServer,
  createClient: refuse,
  createDurableClient: refuse,
  putPayment: refuse,
  sealedNet: refuse,
});
const program = (() => ({ start })) as NodeProgram;

async function runPlay(judge: LabKit): Promise<{ outcome: RunOutcome; events: TraceEvent[] }> {
  const play = network.find(({ id }) => id === 'hasty');
  if (!play) throw new Error('Lab 1 has no play hasty.');
  const scenario = {
    ...play.scenario,
    limits: { ...play.scenario.limits, ...LIMITS },
    async run(story: never): Promise<void> {
      await play.scenario.run(story);
      await (story as Story).sleep(EXTRA_RUN_MS);
    },
  };
  const events: TraceEvent[] = [];
  const observers = [(event: TraceEvent) => void events.push(event)];
  const outcome = await runOnce({ kit: judge, scenario, program, seed: play.id, observers });
  return { outcome, events };
}

const formatResult = (result: Plain): string => {
  const { status, value } = (result ?? {}) as { status?: Plain; value?: Plain };
  const { balance } = (value ?? {}) as { balance?: Plain };
  return status === 'ok' && typeof balance === 'number' ? `balance ${balance}` : shorten(result);
};

function describeRun(events: readonly TraceEvent[]): Omit<ExampleRun, 'problem'> {
  const ends = events.filter((event) => event.type === 'send' || event.type === 'deliver');
  const callsById = new Map<string, number>();
  const replies = new Map<number, string>();
  const arrows = ends.flatMap(({ type, id, message }, sent): ExampleArrow[] => {
    const arrived = ends.findIndex((end) => end.type === 'deliver' && end.id === id);
    if (type !== 'send' || arrived < 0 || !isMessage(message) || message.kind === 'note') return [];
    const isRequest = message.kind === 'request';
    if (isRequest && !callsById.has(message.id))
      callsById.set(message.id, ['deposit', 'balance'].indexOf(message.method));
    const call = callsById.get(message.id) ?? -1;
    if (!isRequest) replies.set(call, JSON.stringify(message.result));
    const words = isRequest ? (TITLES[call] ?? message.method) : formatResult(message.result);
    return [{ isRequest, label: `${message.id}: ${words}`, call, sent, arrived }];
  });
  const returns = events.filter((event) => event.type === 'return');
  const calls = TITLES.map((title, index): ExampleCall => {
    const end = returns.find(({ call }) => call === index);
    const hasOwnReply = end !== undefined && JSON.stringify(end.value) === replies.get(index);
    return { title, returned: end && formatResult(end.value), hasOwnReply };
  });
  return { arrows: arrows.slice(0, MAX_ARROWS), calls };
}

function findProblem(outcome: RunOutcome, calls: readonly ExampleCall[]): string | undefined {
  const { violation, verdict, error } = outcome;
  const wrong = calls.find(({ hasOwnReply }) => !hasOwnReply);
  if (violation && !['own-reply', 'run-ends'].includes(violation.rule)) return violation.text;
  if (wrong?.returned !== undefined) return 'A call did not return its own reply.';
  if (wrong) return 'A call waits forever because it never accepts a reply.';
  return verdict === 'pass' ? undefined : (violation?.text ?? error ?? 'The run did not finish.');
}

export async function runExample(text: string): Promise<ExampleRun> {
  const readLine = (line: string | undefined) => text.split('\n')[Number(line) - 1]?.trim();
  try {
    setClientText(text);
  } catch (error) {
    const { message } = error as Error;
    const [, reason = message, line] = /^(.*) \((\d+):\d+\)$/.exec(message) ?? [];
    const problem = `Your code could not be parsed: ${reason}${line ? ` on line ${line}` : ''}.`;
    const source = readLine(line);
    const advice = /\b(and|or|not)\b/.test(source ?? '') ? PYTHON_OPERATORS : '';
    return { arrows: [], calls: [], problem: problem + advice, source };
  }
  const { outcome } = await runPlay(kit);
  // A violation stops the run early, so rerun without rules to get the late reply into the diagram.
  const { events } = await runPlay({ ...kit, rules: { rules: [], monitors: [] } });
  const described = describeRun(events);
  const problem = findProblem(outcome, described.calls);
  const line = outcome.violation?.rule === NO_THROW ? findTypedLine(outcome.stack) : undefined;
  if (line === undefined) return { ...described, problem };
  return { ...described, problem: `On line ${line}, ${problem}`, source: readLine(line) };
}
