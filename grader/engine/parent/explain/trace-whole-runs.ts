import type { TaskRunner } from '../pool/host-pool.ts';
import type { GradedScenario } from '../score/score.ts';
import type { Program } from '../submission/submission.ts';
import type { RunWithTrace, ShrunkRun, TracedRun } from '../../protocol/messages.ts';
import { MAX_REPLAY_EVENTS, runWithFittingTrace } from './run-with-fitting-trace.ts';

type Runner = Pick<TaskRunner, 'run'>;

/** Gives a run the longer trace of its rerun, unless that run was a different one. */
function adoptTrace<Run extends RunWithTrace>(original: Run, rerun: RunWithTrace | undefined): Run {
  if (rerun?.run.digest !== original.run.digest) return original;
  const { tail, eventCount, completeFrom = 0 } = rerun;
  return { ...original, tail, eventCount, completeFrom };
}

async function traceShrunkRun(
  shrunk: ShrunkRun,
  program: Program,
  runner: Runner,
): Promise<ShrunkRun> {
  if (shrunk.completeFrom === undefined) return shrunk;
  const { script, rules, options } = shrunk;
  const replay = { script, rules, options, eventHashes: [], tailSize: MAX_REPLAY_EVENTS };
  const outcome = await runWithFittingTrace(runner, program, { type: 'replay', ...replay });
  return adoptTrace(shrunk, outcome.kind === 'result' ? outcome.result : undefined);
}

async function traceSeed(
  scenario: string,
  trace: TracedRun,
  program: Program,
  runner: Runner,
): Promise<TracedRun> {
  if (trace.completeFrom === undefined) return trace;
  const { number, seed, run } = trace;
  const outcome = await runWithFittingTrace(runner, program, {
    type: 'run',
    scenario,
    seeds: [{ number, seed }],
    keepGoing: false,
    rerunRate: 0,
    tailSize: MAX_REPLAY_EVENTS,
    studentLabs: program.studentLabs.map(({ id }) => id),
    knownOutcome: run,
  });
  return adoptTrace(trace, outcome.kind === 'result' ? outcome.result.failures[0] : undefined);
}

/** Reruns a failure for the viewer, since grading keeps only the end of each run. */
export async function traceWholeRuns(
  row: GradedScenario,
  program: Program,
  runner: Runner,
): Promise<GradedScenario> {
  const { failure } = row;
  if (!failure?.trace || failure.trace.nondeterministic) return row;
  const [trace, shrunkRun] = await Promise.all([
    traceSeed(row.id, failure.trace, program, runner),
    failure.shrunkRun && traceShrunkRun(failure.shrunkRun, program, runner),
  ]);
  return { ...row, failure: { ...failure, trace, ...(shrunkRun && { shrunkRun }) } };
}
