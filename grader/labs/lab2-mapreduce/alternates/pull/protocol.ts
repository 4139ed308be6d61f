import type { NodeId } from '#harness';
import type { NodeEnv, Pair } from '../../../../../labs/lab2-mapreduce/types.ts';

/** One incarnation of a worker. `life` starts at 1 and increases with each restart. */
export type Source = { readonly worker: NodeId; readonly life: number };

export type Task = {
  readonly kind: 'map' | 'reduce';
  /** The index of a map task's input file, or of a reduce task's output file. */
  readonly index: number;
  /** For a reduce task, `sources[i]` is the worker that has the output of map task i. */
  readonly sources: readonly Source[];
};

/** Workers send all requests. The coordinator only replies. */
export interface PullProtocol {
  /** An idle worker asks for a task. `null` means that there is nothing to do now. */
  AskForTask(args: { readonly life: number }): Task | null;
  /** Reports that a task completed, or that it failed because some map output was `missing`. */
  ReportTask(args: {
    readonly life: number;
    readonly task: Task;
    readonly missing: readonly number[];
  }): true;
  ReportLife(args: { readonly life: number }): true;
  /** Fetches map output. Returns null if the other worker has restarted or lacks that output. */
  Fetch(args: {
    readonly life: number;
    readonly map: number;
    readonly partition: number;
  }): readonly Pair[] | null;
}

export type PullEnv = NodeEnv<PullProtocol>;
