import type { EventSample } from '../../kit/lab-kit.ts';
import type { Print } from './print-log.ts';
import type { ExceededLimit, ResultOf, RunTask, Task } from './messages.ts';

/** The outcome of a task in a host (sandboxed worker): a result, or why there is none. */
export type TaskOutcome<T extends Task = RunTask> =
  | { readonly kind: 'result'; readonly result: ResultOf<T> }
  /** The program exceeded a limit during the task. */
  | {
      readonly kind: 'hung';
      readonly exceeded: ExceededLimit;
      /** The number of seeds that had finished. */
      readonly done: number;
      /** Whether `exceeded.stack` starts at the head of the loop that didn't end. */
      readonly isAtLoop?: true;
      /** The latest event sample from the interrupted run, if that run was very long. */
      readonly sample?: EventSample | undefined;
      /** What the run printed, if the task set `hangsAt`. */
      readonly prints?: readonly Print[];
    }
  /** The host rejected the submission's code. */
  | { readonly kind: 'refused'; readonly error: string }
  /** The grader failed, and the submission isn't at fault. */
  | {
      readonly kind: 'broken';
      readonly error: string;
      readonly interruptedBy?: 'host' | 'budget';
      /** The task set `stopsAtStall`, and was abandoned at a slow event or the memory limit. */
      readonly hasStalled?: true;
    };

export const STALLED = { kind: 'broken', error: 'the task stalled', hasStalled: true } as const;
