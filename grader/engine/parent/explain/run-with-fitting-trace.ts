import type { TaskRunner } from '../pool/host-pool.ts';
import type { ReplayTask, RunTask } from '../../protocol/messages.ts';
import type { TaskOutcome } from '../../protocol/task-outcome.ts';

/** A replay's trace keeps at most this many events, which is more than anyone would read. */
export const MAX_REPLAY_EVENTS = 200_000;

/** The numbers of events to fall back on. `TraceTail` limits their size in proportion. */
const SHORTER_TAILS = [2000, 100];

/** Runs a task. If its result is too large for a host to send, asks for a shorter trace. */
export async function runWithFittingTrace<T extends RunTask | ReplayTask>(
  runner: Pick<TaskRunner, 'run'>,
  program: Parameters<TaskRunner['run']>[0],
  task: T,
): Promise<TaskOutcome<T>> {
  const outcome = await runner.run(program, task);
  const isTooLarge = outcome.kind === 'hung' && outcome.exceeded.kind === 'too-long';
  const tailSize = SHORTER_TAILS.find((size) => size < task.tailSize);
  if (!isTooLarge || tailSize === undefined) return outcome;
  return runWithFittingTrace(runner, program, { ...task, tailSize });
}
