import type { ShrinkTask, ShrunkRun } from '../../protocol/messages.ts';
import type { TaskOutcome } from '../../protocol/task-outcome.ts';
import { COST_PER_PROGRESS, isSameFailure } from '../../protocol/shrinking.ts';

/**
 * Shrinks a run in a host (a sandboxed worker process). If the program hangs on a candidate run,
 * the host's results are lost, so this repeats the search and stops before that candidate.
 * @returns undefined if the failure can't be reproduced
 */
export async function shrinkInHost(
  task: ShrinkTask,
  run: (task: ShrinkTask) => Promise<TaskOutcome<ShrinkTask>>,
): Promise<ShrunkRun | undefined> {
  let outcome = await run(task);
  // A `truncateOnly` task only truncates the run, so it has no search to repeat.
  if (outcome.kind !== 'result' && !task.truncateOnly) {
    const progressReports = outcome.kind === 'hung' ? outcome.done : 0;
    outcome = await run({ ...task, maxCost: progressReports * COST_PER_PROGRESS });
  }
  if (outcome.kind !== 'result') return undefined;
  return isSameFailure(task.violation, outcome.result.run.violation) ? outcome.result : undefined;
}
