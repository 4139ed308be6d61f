import type { LabKit, NodeProgram } from '../../kit/lab-kit.ts';
import type { Scenario } from '../../kit/scenario.ts';
import type { RunOptions } from '../run/run.ts';

/** Everything that a host (a sandboxed worker) provides to a task. */
export type TaskContext = {
  readonly kit: LabKit;
  readonly scenarios: Readonly<Record<string, Scenario>>;
  readonly program: NodeProgram;
  readonly watchdog: NonNullable<RunOptions['watchdog']>;
  readonly reportProgress: (scenario: string, done: number) => void;
  /** Returns the host's resident memory in bytes. Only on platforms that can measure it. */
  readonly measureMemory?: () => number;
};
