/**
 * Finds the loop that caused a hang. The watchdog stops a program anywhere, often in a function
 * that the loop calls. So a *probe* reruns the seed with *guards* (iteration counters), which stop
 * at the loop's head. A probe changes only the location in the report, never a verdict.
 */
import { SUBMISSION_FILE } from '../../language/evaluate.ts';
import type { RunTask, Task } from '../../protocol/messages.ts';
import type { TaskOutcome } from '../../protocol/task-outcome.ts';
import type { Loop } from './guard-loops.ts';

/** If no loop reaches the iteration limit in this time, the watchdog's location stands. */
const MAX_PROBE_CPU_MS = 3000;

type Hang = Extract<TaskOutcome<Task>, { kind: 'hung' }>;

const listBundleLines = (stack: string): number[] =>
  stack
    .split(`(${SUBMISSION_FILE}:`)
    .slice(1)
    .map((rest) => Number.parseInt(rest, 10));

/** Returns `hang` with a stack trace that points to the infinite loop, if there is one. */
export async function locateEndlessLoop(
  code: string,
  task: RunTask,
  hang: Hang,
  run: (code: string, task: Task) => Promise<TaskOutcome<Task>>,
): Promise<Hang> {
  const { exceeded, done: finishedSeeds } = hang;
  if (hang.isAtLoop || exceeded.checker) return hang;
  if (!['hung', 'memory', 'growing'].includes(exceeded.kind)) return hang;
  // Load the parser lazily, since it's rarely needed.
  const parser = await import('./guard-loops.ts').catch(() => undefined);
  if (!parser) return hang;
  const stackLines = listBundleLines(exceeded.stack);
  const isOnStack = ({ firstLine, lastLine }: Loop): boolean =>
    stackLines.some((line) => firstLine <= line && line <= lastLine);
  // A loop isn't on the stack while it awaits. With a large heap, there may be no stack at all.
  const mayBeHidden = ({ start, end }: Loop): boolean =>
    exceeded.node !== '' && (stackLines.length === 0 || code.slice(start, end).includes('await'));
  const loops = parser.findLoops(code).filter((loop) => isOnStack(loop) || mayBeHidden(loop));
  if (loops.length === 0) return hang;
  const seeds = task.seeds.slice(finishedSeeds, finishedSeeds + 1);
  // If the stack shows no loop, there may be none to find, so don't wait long.
  const stopsAtStall = stackLines.length > 0 && !loops.some(isOnStack);
  const probe = { ...task, seeds, minSeeds: 1, maxCpuMs: MAX_PROBE_CPU_MS, stopsAtStall };
  const outcome = await run(parser.guardLoops(code, loops), probe);
  const caught = outcome.kind === 'hung' && outcome.isAtLoop ? outcome.exceeded : undefined;
  // Ignore a long but finite loop that ran in an earlier event.
  if (caught?.events !== exceeded.events) return hang;
  return { ...hang, isAtLoop: true, exceeded: { ...exceeded, stack: caught.stack } };
}
