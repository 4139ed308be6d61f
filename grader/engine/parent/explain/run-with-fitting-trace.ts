import type { TaskRunner } from '../../engine/parent/pool/host-pool.ts';
import type { ReplayTask, RunTask } from '../../engine/protocol/messages.ts';
import type { TaskOutcome } from '../../engine/protocol/task-outcome.ts';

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
