/** Adds evidence from the student's source code to a failed result. Never changes the verdict. */
import type { GradedScenario } from '../score/score.ts';
import { ASSERTION } from '../../run/verdict.ts';
import type { TaskRunner } from '../pool/host-pool.ts';
import type { Program } from '../submission/submission.ts';
import { selectReportCode } from '../evidence/code-excerpts.ts';
import { findEvidenceLines } from '../evidence/evidence.ts';
import { findLongWaits } from '../evidence/long-waits.ts';
import { traceWholeRuns } from './trace-whole-runs.ts';
import { withUndefinedName } from './undefined-name.ts';
import { recordExecution, type RecordingScope } from './record-execution.ts';
import type { Recording } from '../../protocol/recording.ts';

/** Adds the source lines that caused the violation's events, and the code around them. */
export function withEvidence(
  graded: GradedScenario,
  recording: Recording | undefined,
): GradedScenario {
  const { failure } = graded;
  const violation = failure?.shrunkRun ? failure.shrunkRun.run.violation : failure?.violation;
  if (!failure || !violation || !recording || violation.rule === ASSERTION) return graded;
  const evidenceLines = findEvidenceLines(recording, violation.proof);
  const code = selectReportCode(recording, violation);
  const longWaits = findLongWaits(recording, violation);
  const { failedCalls } = recording;
  return { ...graded, failure: { ...failure, evidenceLines, code, failedCalls, longWaits } };
}

/**
 * Reruns a failure with instrumentation, and adds the evidence from that recording to the result.
 * @param scope 'proof' adds only the evidence; 'tail' also keeps the recordings and all events, for
 *   the viewer
 */
export async function addEvidence(
  graded: GradedScenario,
  program: Program,
  runner: Pick<TaskRunner, 'run'>,
  scope: Exclude<RecordingScope, 'whole'>,
): Promise<GradedScenario> {
  const { shrunkRun, trace: original, violation } = graded.failure ?? {};
  if (!original || original.isUntraced) return graded;
  if (graded.verdict !== 'fail' || !violation)
    return scope === 'tail' ? traceWholeRuns(graded, program, runner) : graded;
  const recordShrunk = async (): Promise<Recording | undefined> => {
    if (!shrunkRun) return undefined;
    const { script, rules, options, run } = shrunkRun;
    return recordExecution(runner, program, { script, rules, options }, run, scope);
  };
  const studentLabs = program.studentLabs.map(({ id }) => id);
  const rerun = { scenario: graded.id, seed: original.seed, studentLabs };
  const isOriginalShown = scope === 'tail' || !shrunkRun;
  const [shrunkRecording, originalRecording] = await Promise.all([
    recordShrunk(),
    isOriginalShown ? recordExecution(runner, program, rerun, original.run, scope) : undefined,
  ]);
  const result = withEvidence(
    withUndefinedName(graded, program.code),
    shrunkRun ? shrunkRecording : originalRecording,
  );
  if (scope === 'proof' || !result.failure) return result;
  const recordings = { shrunkRun: shrunkRecording, trace: originalRecording };
  return traceWholeRuns({ ...result, failure: { ...result.failure, recordings } }, program, runner);
}
