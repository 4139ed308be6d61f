import type { TaskRunner } from '../../../../engine/host/host-pool.ts';
import type { ResultOf, Task } from '../../../../engine/host/protocol.ts';
import type { FaultCount } from '../../../../engine/run/fault-count.ts';

/** Wraps a task runner to add up each scenario's injected faults in `counts`. */
export function createCountingRunner(
  pool: TaskRunner,
  counts: Map<string, FaultCount>,
): TaskRunner {
  const run: TaskRunner['run'] = async (program, task) => {
    const { type, rerunRate } = task as Task & { readonly rerunRate?: number };
    // Count only grading runs. Other tasks repeat those runs to explain a failure.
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
