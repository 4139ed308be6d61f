/** Adds evidence from the student's source code to a failed result. Never changes the verdict. */
import type { GradedScenario } from '../grading/score.ts';
import { ASSERTION } from '../grading/verdict.ts';
import type { TaskRunner } from '../host/host-pool.ts';
import type { Program } from '../programs/submission.ts';
import { rankSuspects } from './rank-suspects.ts';
import { findEvidenceLines } from './evidence.ts';
import { recordExecution, type RecordingScope } from './record-execution.ts';
import type { Recording } from './recording.ts';

/** Adds the lines behind the events that the violation cites, and the most suspicious function. */
export function withEvidence(
  row: GradedScenario,
  recording: Recording | undefined,
): GradedScenario {
  const { failure } = row;
  const violation = failure?.shrunkRun ? failure.shrunkRun.run.violation : failure?.violation;
  if (!failure || !violation || !recording || violation.rule === ASSERTION) return row;
  const evidenceLines = findEvidenceLines(recording, violation.proof);
  const suspect = rankSuspects(recording, violation).main;
  const { failedCalls } = recording;
  return { ...row, failure: { ...failure, evidenceLines, suspect, failedCalls } };
}

/**
 * Reruns a failure with instrumentation, and adds the evidence from that recording to the result.
 * @param scope with `tail`, the result also keeps the recorded end of each run, for a web page
 */
export async function addEvidence(
  row: GradedScenario,
  program: Program,
  runner: Pick<TaskRunner, 'run'>,
  scope: Exclude<RecordingScope, 'whole'>,
): Promise<GradedScenario> {
  const { shrunkRun, trace: original, violation } = row.failure ?? {};
  if (row.verdict !== 'fail' || !violation || !original || original.isUntraced) return row;
  const recordShrunk = async (): Promise<Recording | undefined> => {
    if (!shrunkRun) return undefined;
    const { script, rules, options, run } = shrunkRun;
    return recordExecution(runner, program, { script, rules, options }, run, scope);
  };
  const studentLabs = program.studentLabs.map(({ id }) => id);
  const rerun = { scenario: row.id, seed: original.seed, studentLabs };
  const isOriginalShown = scope === 'tail' || !shrunkRun;
  const [ofShrunk, ofOriginal] = await Promise.all([
    recordShrunk(),
    isOriginalShown ? recordExecution(runner, program, rerun, original.run, scope) : undefined,
  ]);
  const result = withEvidence(row, shrunkRun ? ofShrunk : ofOriginal);
  if (scope === 'proof' || !result.failure) return result;
  const recordings = { shrunkRun: ofShrunk, trace: ofOriginal };
  return { ...result, failure: { ...result.failure, recordings } };
}
