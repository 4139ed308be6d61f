/** Workers report their running and completed tasks, and the reply leases new tasks to them. */
import type { Millis, NodeId } from '#harness';
import type { NodeEnv } from '../../../../../labs/lab2-mapreduce/types.ts';

export type Kind = 'map' | 'reduce';

export type Run = { readonly task: number; readonly age: Millis };

/**
 * A report renews the lease on every task that it lists, running or completed. Any task that it
 * omits can be reassigned.
 */
export type Report = {
  /** A random incarnation ID, needed because report numbers restart from 1 after a crash. */
  readonly life: number;
  readonly number: number;
  /**
   * A worker has one slot for each kind of task, so a reduce task can't block the map task whose
   * output it is waiting for.
   */
  readonly running: { readonly [K in Kind]: Run | null };
  readonly completed: { readonly [K in Kind]: readonly number[] };
};

export type Loan = {
  /** The worker's current tasks, plus new assignments for its empty slots. */
  readonly running: Report['running'];
  /** For each map task, the workers that have its output. */
  readonly holders: readonly (readonly NodeId[])[];
};

export interface LeaseProtocol {
  /** Returns null if a newer report has already arrived. */
  Report(args: Report): Loan | null;
  /** Returns one partition of map output as JSON, or null if this worker doesn't have it. */
  Fetch(args: { readonly map: number; readonly partition: number }): string | null;
}

export type LeaseEnv = NodeEnv<LeaseProtocol>;
