import type { TaskRunner } from '../../../../engine/parent/pool/host-pool.ts';
import type { ResultOf, Task } from '../../../../engine/protocol/messages.ts';
import type { Program } from '../../../../engine/parent/submission/submission.ts';
import type { FaultCount } from '../../../../engine/run/fault-count.ts';

/** A scenario may run on several bases, and only the runs on one of them are scored. */
export const toFaultKey = (scenario: string, base = ''): string => `${scenario} ${base}`;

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
      const key = toFaultKey(result.scenario, (program as Partial<Program>).base);
      const { crashes = 0, partitions = 0, lost = 0 } = counts.get(key) ?? {};
      counts.set(key, {
        crashes: crashes + result.faults.crashes,
        partitions: partitions + result.faults.partitions,
        lost: lost + result.faults.lost,
      });
    }
    return settled;
  };
  return { jobs: pool.jobs, run };
}
