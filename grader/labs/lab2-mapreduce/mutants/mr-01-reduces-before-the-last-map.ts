import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab2-mapreduce/node.ts';
import { Coordinator, isCompleted } from '../../../../solutions/lab2-mapreduce/coordinator.ts';
import { Worker } from '../../../../solutions/lab2-mapreduce/worker.ts';

export const declaration = defineMutant({
  mistake: 'The coordinator starts reduce tasks while the last map tasks are still running.',
  killers: ['2b-last-map'],
  rule: 'no-pair-lost',
});

class Mutant extends Coordinator {
  protected override mayReduce(): boolean {
    return this.maps.every((task) => isCompleted(task) || task.attempts.size > 0);
  }
}

/** Treats missing map output as empty. */
export class TrustingWorker extends Worker {
  protected override async fetch(map: number, partition: number, source: NodeId): Promise<string> {
    return (await super.fetch(map, partition, source)) ?? '[]';
  }
}

export const start = startWith({
  createWorker: (env, job, files) => new TrustingWorker(env, job, files).start(),
  runJob: (env, plan, workers) => new Mutant(env, plan, workers).run(),
});
