import type { TaskRunner } from '../../../../engine/host/host-pool.ts';
import type { ResultOf, Task } from '../../../../engine/host/protocol.ts';
import type { FaultCount } from '../../../../engine/run/fault-count.ts';

/** Stands before a pool, and sums up the faults in the runs of each scenario. */
export function createCountingRunner(
  pool: TaskRunner,
  counts: Map<string, FaultCount>,
): TaskRunner {
  const run: TaskRunner['run'] = async (program, task) => {
    const { type, rerunRate } = task as Task & { readonly rerunRate?: number };
    // The other tasks repeat runs, to explain them.
    if (type !== 'run' || !rerunRate) return pool.run(program, task);
    const settled = await pool.run(program, { ...task, countsFaults: true });
    const result = settled.kind === 'result' ? (settled.result as ResultOf<Task>) : undefined;
    if (result && 'scenario' in result && result.faults) {
      const { crashes = 0, partitions = 0, lost = 0 } = counts.get(result.scenario) ?? {};
      counts.set(result.scenario, {
        crashes: crashes + result.faults.crashes,
        partitions: partitions + result.faults.partitions,
        lost: lost + result.faults.lost,
      });
    }
    return settled;
  };
  return { jobs: pool.jobs, run };
}
