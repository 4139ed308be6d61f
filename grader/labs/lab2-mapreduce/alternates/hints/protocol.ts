/** The RPCs between your nodes. Change them as needed. */
import type { NodeId } from '#harness';
import type { NodeEnv } from '../../../../../labs/lab2-mapreduce/types.ts';

/** A map output that a reduce task couldn't get from `source`. */
export type Missing = { readonly map: number; readonly source: NodeId };

/** A task that isn't completed is still running, unless it failed because of `missing` output. */
export type Progress = { readonly completed: boolean; readonly missing?: readonly Missing[] };

export interface MapReduceProtocol {
  /** Coordinator to worker: runs a map task, and reports its progress. */
  Map(args: { readonly map: number }): Progress;
  /** Runs a reduce task. `sources[i]` is the worker that has the output of map task i. */
  Reduce(args: { readonly partition: number; readonly sources: readonly NodeId[] }): Progress;
  /** Worker to worker: one map task's pairs for one reduce task, as JSON, or null if missing. */
  Fetch(args: { readonly map: number; readonly partition: number }): string | null;
  /** Worker to coordinator: sends a `Fetch` to `source`, and returns its reply. */
  Relay(args: {
    readonly source: NodeId;
    readonly map: number;
    readonly partition: number;
  }): string | null;
}

export type MapReduceEnv = NodeEnv<MapReduceProtocol>;
