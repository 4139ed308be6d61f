import type { TaskRunner } from './host-pool.ts';
import type { RunTask } from '../../protocol/messages.ts';
import type { TaskOutcome } from '../../protocol/task-outcome.ts';

/**
 * Runs a task with a guard on every loop, and returns the outcome if a guard stops it. That takes
 * only a fraction of a second, and guards slow a loop down, so the loop may well be finite.
 */
export async function findStalledLoop(
  { code }: { readonly code: string },
  task: RunTask,
  runner: TaskRunner,
): Promise<TaskOutcome | undefined> {
  // Load the parser lazily, since it's rarely needed.
  const parser = await import('./guard-loops.ts').catch(() => undefined);
  if (!parser) return undefined;

  const guarded = { code: parser.guardLoops(code, parser.findLoops(code)) };
  const outcome = await runner.run(guarded, { ...task, rerunRate: 0, stopsAtStall: true });
  return outcome.kind === 'hung' && outcome.isAtLoop ? outcome : undefined;
}
