import type { TaskRunner } from '../../../../engine/parent/pool/host-pool.ts';
import type { Seed } from '../../../../engine/protocol/messages.ts';
import type { Program } from '../../../../engine/parent/submission/submission.ts';
import { recordExecution } from '../../../../engine/parent/explain/record-execution.ts';
import {
  MAX_REPLAY_EVENTS,
  runWithFittingTrace,
} from '../../../../engine/parent/explain/run-with-fitting-trace.ts';
import { toRecordedRun, WHOLE_RUN, type RecordedRun } from '../../../../viewer/run-document.ts';

/** Reruns a passing seed to record its events and the lines of code that ran. */
export async function recordPassingRun(
  runner: TaskRunner,
  program: Program,
  scenario: string,
  seed: Seed,
): Promise<RecordedRun | undefined> {
  const studentLabs = program.studentLabs.map(({ id }) => id);
  const settled = await runWithFittingTrace(runner, program, {
    type: 'run',
    scenario,
    seeds: [seed],
    keepGoing: false,
    rerunRate: 0,
    tracesPasses: true,
    tailSize: MAX_REPLAY_EVENTS,
    studentLabs,
  });
  const trace = settled.kind === 'result' ? settled.result.passing : undefined;
  if (!trace) return undefined;
  const told = { scenario, seed: seed.seed, studentLabs };
  return toRecordedRun(
    WHOLE_RUN,
    trace,
    await recordExecution(runner, program, told, trace.run, 'whole'),
  );
}
