/** Adds source lines to a failure report, after the verdict has been decided. */
import type { ResultRow } from '../grading/score.ts';
import { ASSERTION } from '../grading/verdict.ts';
import type { TaskRunner } from '../host/host-pool.ts';
import type { Program } from '../programs/submission.ts';
import { rankDecisions } from './decisions.ts';
import { findProofPlaces } from './proof-code.ts';
import { recordCode, type Extent } from './record-code.ts';
import type { RunCode } from './run-code.ts';

/** Adds the source lines behind a violation's *proof*, the events that demonstrate it. */
export function addProofPlaces(row: ResultRow, code: RunCode | undefined): ResultRow {
  const { failure } = row;
  const violation = failure?.story ? failure.story.run.violation : failure?.violation;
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
  row: ResultRow,
  program: Program,
  runner: Pick<TaskRunner, 'run'>,
  extent: Exclude<Extent, 'whole'>,
): Promise<ResultRow> {
  // `story` is the shrunk run, and `trace` is the original one.
  const { story, trace, violation } = row.failure ?? {};
  if (row.verdict !== 'fail' || !violation || !trace || trace.isUntraced) return row;
  const recordShrunk = async (): Promise<RunCode | undefined> => {
    if (!story) return undefined;
    const { script, rules, options, run } = story;
    return recordCode(runner, program, { script, rules, options }, run, extent);
  };
  const studentLabs = program.studentLabs.map(({ id }) => id);
  const rerun = { scenario: row.id, seed: trace.seed, studentLabs };
  const isTraceShown = extent === 'tail' || !story;
  const [shrunk, full] = await Promise.all([
    recordShrunk(),
    isTraceShown ? recordCode(runner, program, rerun, trace.run, extent) : undefined,
  ]);
  const result = addProofPlaces(row, story ? shrunk : full);
  if (extent === 'proof' || !result.failure) return result;
  return { ...result, failure: { ...result.failure, code: { story: shrunk, trace: full } } };
}
