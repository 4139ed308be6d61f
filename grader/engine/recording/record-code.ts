/** Repeats a run in the sandbox with the student's code instrumented. Never affects the score. */
import type { RunOutcome } from '../../kit/lab-kit.ts';
import { NO_THROW } from '../../kit/monitor.ts';
import { escapeControlChars } from '../base/escape-control-chars.ts';
import type { TaskRunner } from '../host/host-pool.ts';
import type { RecordedEffect, Recording, RecordTask, Task } from '../host/protocol.ts';
import type { TaskOutcome } from '../host/task-outcome.ts';
import type { Program } from '../programs/submission.ts';
import { MAX_TRACE_EVENTS } from '../run/trace-tail.ts';
import { openInstrumentedCode, type ProbedProgram } from './probed-program.ts';
import type { CodePlace, Effect, FailedCall, NoCode, RunCode } from './run-code.ts';

/**
 * How many of the last turns (events handled by a node) to keep for a replay (`whole`), the end of
 * a report's trace (`tail`), and the events that show a violation (`proof`).
 */
const MAX_TURNS = { whole: 2000, tail: MAX_TRACE_EVENTS, proof: 300 } as const;
export type Extent = keyof typeof MAX_TURNS;

const MAX_CPU_MS: Readonly<Record<Extent, number>> = { whole: 20_000, tail: 5000, proof: 20_000 };

/** Limits on instrumentation: the code size (far above any real lab's) and the CPU time. */
const MAX_CODE_LENGTH = 1_000_000;
const MAX_PROBING_MS = 3000;

type Runner = Pick<TaskRunner, 'run'>;

const probedPrograms = new WeakMap<Program['openOwnSource'], Promise<ProbedProgram | NoCode>>();

const toNoCode = ({ kind }: TaskOutcome<Task>, ifHung: NoCode): NoCode =>
  kind === 'hung' ? ifHung : 'broken';

async function probeProgram(runner: Runner, program: Program): Promise<ProbedProgram | NoCode> {
  const { code } = program;
  if (code.length > MAX_CODE_LENGTH) return 'too-large';
  const source = program.openOwnSource();
  if (!source.files.some(Boolean)) return 'not-own';
  const outcome = await runner.run(program, {
    type: 'probe',
    code,
    source,
    maxCpuMs: MAX_PROBING_MS,
  });
  if (outcome.kind !== 'result' || !('sites' in outcome.result))
    return toNoCode(outcome, 'too-large');
  return outcome.result.sites.length > 0 ? openInstrumentedCode(outcome.result) : 'not-own';
}

/** Converts a recording for display. Drops unknown probe sites, which a program could forge. */
function toRunCode(
  probed: ProbedProgram,
  recording: Recording,
  error: string | undefined,
): RunCode {
  const { sites, functions } = probed;
  const lineCache = new Map<string, CodePlace | undefined>();
  const findLine = (frame: RecordedEffect['frames'][number]): CodePlace | [] => {
    const key = frame.join();
    if (!lineCache.has(key)) lineCache.set(key, probed.findLine(...frame));
    return lineCache.get(key) ?? [];
  };
  const isKnown = ({ site }: { readonly site: number }): boolean => site < sites.length;
  const toEffect = ({ site, frames, ...effect }: RecordedEffect): Effect => {
    const origin = site === undefined ? undefined : sites[site];
    const places = origin ? [{ owner: origin.owner, line: origin.line }] : frames.flatMap(findLine);
    const isNewFunc = ({ owner }: CodePlace, i: number): boolean => owner !== places[i - 1]?.owner;
    // JavaScript engines quote code in error messages, which would expose the probes.
    const text = effect.type === 'bug' ? (error ?? 'throws an error') : effect.text;
    return { ...effect, text, places: places.filter(isNewFunc) };
  };
  const turns = recording.turns.map((turn) => ({
    ...turn,
    visits: turn.visits.filter(isKnown),
    effects: turn.effects.map(toEffect),
  }));
  const failedCalls = recording.failedCalls.map(({ frames, ...call }): FailedCall => {
    const places = frames.flatMap(findLine);
    const { owner = -1, line = 0 } =
      places.find((place) => !functions[place.owner]?.isInDependency) ?? places[0] ?? {};
    const caller = functions[owner];
    return caller ? { ...call, place: { file: caller.file, line, name: caller.name } } : call;
  });
  const { completeFrom, isStuck, blamesGivenCode, waits } = recording;
  const code = {
    functions,
    sites,
    turns,
    failedCalls,
    completeFrom,
    isStuck,
    blamesGivenCode,
    waits: waits.filter(isKnown),
  };
  return escapeControlChars(code);
}

/** Records a run, or returns why it couldn't. `digest` and `violation` are the original run's. */
export async function tryRecording(
  runner: Runner,
  program: Program,
  run: RecordTask['run'],
  { digest, violation }: Pick<RunOutcome, 'digest' | 'violation'>,
  extent: Extent,
): Promise<RunCode | NoCode> {
  const probing = probedPrograms.get(program.openOwnSource) ?? probeProgram(runner, program);
  probedPrograms.set(program.openOwnSource, probing);
  const probed = await probing;
  if (typeof probed === 'string') return probed;
  const keyEvents = violation ? [...violation.proof, violation] : [];
  const outcome = await runner.run(probed, {
    type: 'record',
    run,
    digest,
    ...(violation && { rule: violation.rule }),
    moments: keyEvents.map(({ node, at }) => ({ node, at })),
    maxTurns: MAX_TURNS[extent],
    maxCpuMs: MAX_CPU_MS[extent],
  });
  if (outcome.kind !== 'result' || !('turns' in outcome.result))
    return toNoCode(outcome, 'too-long');
  const error = violation?.rule === NO_THROW ? violation.text : undefined;
  return outcome.result.digest === digest ? toRunCode(probed, outcome.result, error) : 'differs';
}

export async function recordCode(
  ...request: Parameters<typeof tryRecording>
): Promise<RunCode | undefined> {
  const code = await tryRecording(...request);
  return typeof code === 'string' ? undefined : code;
}
