import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab2-mapreduce/node.ts';
import { Coordinator, type Task } from '../../../../solutions/lab2-mapreduce/coordinator.ts';
import { Worker } from '../../../../solutions/lab2-mapreduce/worker.ts';

export const declaration = defineMutant({
  mistake: 'A worker treats a Fetch that gets no reply as map output with no pairs.',
  killers: ['2b-lost-messages'],
  rule: 'no-pair-lost',
});

class Mutant extends Worker {
  protected override async fetch(map: number, partition: number, source: NodeId) {
    if (this.outputs.has(map)) return super.fetch(map, partition, source);
    const reply = await this.env.rpc.call(source, 'Fetch', { map, partition });
    return reply === undefined ? '[]' : reply;
  }
}

/**
 * A correct but slow coordinator. It uses the default RPC timeout for map tasks, so each lost
 * message delays the reduce phase by 7 s.
 */
class PatientCoordinator extends Coordinator {
  protected override prepareRequest(task: Task, worker: NodeId) {
    if (task.kind === 'reduce') return super.prepareRequest(task, worker);
    return () => this.env.rpc.call(worker, 'Map', { map: task.index });
  }

  protected override needsBackup(): boolean {
    return false;
  }
}

export const start = startWith({
  createWorker: (env, job, files) => new Mutant(env, job, files).start(),
  runJob: (env, plan, workers) => new PatientCoordinator(env, plan, workers).run(),
});
