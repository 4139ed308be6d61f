/** Adds source lines to a failure report, after the verdict has been decided. */
import type { GradedScenario } from '../grading/score.ts';
import { ASSERTION } from '../grading/verdict.ts';
import type { TaskRunner } from '../host/host-pool.ts';
import type { Program } from '../programs/submission.ts';
import { rankDecisions } from './decisions.ts';
import { findProofPlaces } from './proof-code.ts';
import { recordCode, type Extent } from './record-code.ts';
import type { RunCode } from './run-code.ts';

/** Adds the source lines behind a violation's *proof*, the events that demonstrate it. */
export function addProofPlaces(row: GradedScenario, code: RunCode | undefined): GradedScenario {
  const { failure } = row;
  const violation = failure?.shrunkRun ? failure.shrunkRun.run.violation : failure?.violation;
  if (!failure || !violation || !code || violation.rule === ASSERTION) return row;
  const proofPlaces = findProofPlaces(code, violation.proof);
  const decision = rankDecisions(code, violation).main;
  return { ...row, failure: { ...failure, proofPlaces, decision, failedCalls: code.failedCalls } };
}

/**
 * Reruns a failure with instrumentation, and returns the row with the source lines added.
 * @param extent `proof` adds only those lines; `tail` also keeps the recordings, for a web page
 */
export async function addCode(
  row: GradedScenario,
  program: Program,
  runner: Pick<TaskRunner, 'run'>,
  extent: Exclude<Extent, 'whole'>,
): Promise<GradedScenario> {
  const { shrunkRun, trace, violation } = row.failure ?? {};
  if (row.verdict !== 'fail' || !violation || !trace || trace.isUntraced) return row;
  const recordShrunk = async (): Promise<RunCode | undefined> => {
    if (!shrunkRun) return undefined;
    const { script, rules, options, run } = shrunkRun;
    return recordCode(runner, program, { script, rules, options }, run, extent);
  };
  const studentLabs = program.studentLabs.map(({ id }) => id);
  const rerun = { scenario: row.id, seed: trace.seed, studentLabs };
  const isTraceShown = extent === 'tail' || !shrunkRun;
  const [shrunk, full] = await Promise.all([
    recordShrunk(),
    isTraceShown ? recordCode(runner, program, rerun, trace.run, extent) : undefined,
  ]);
  const result = addProofPlaces(row, shrunkRun ? shrunk : full);
  if (extent === 'proof' || !result.failure) return result;
  return { ...result, failure: { ...result.failure, code: { shrunkRun: shrunk, trace: full } } };
}
