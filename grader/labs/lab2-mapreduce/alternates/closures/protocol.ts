/** The RPCs between the coordinator and the workers. */
import type { NodeId } from '#harness';
import type { NodeEnv } from '../../../../../labs/lab2-mapreduce/types.ts';

/** Map output that a reduce task couldn't fetch, and the worker that should have had it. */
export type Missing = { readonly map: number; readonly source: NodeId };

/** If `completed` is false and nothing is missing, the task is still running. */
export type Progress = { readonly completed: boolean; readonly missing?: readonly Missing[] };

export interface MapReduceProtocol {
  /** Starts a map task on a worker, or polls it if it has already started. */
  Map(args: { readonly map: number }): Progress;
  /** The same for a reduce task. `sources[i]` is the worker that has the output of map task i. */
  Reduce(args: { readonly partition: number; readonly sources: readonly NodeId[] }): Progress;
  /**
   * Fetches one partition of a map task's output from another worker, as JSON. Returns null if that
   * worker doesn't have it.
   */
  Fetch(args: { readonly map: number; readonly partition: number }): string | null;
}

export type MapReduceEnv = NodeEnv<MapReduceProtocol>;
