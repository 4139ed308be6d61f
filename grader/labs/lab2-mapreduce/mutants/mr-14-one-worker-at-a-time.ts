import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import { Coordinator } from '../../../../solutions/lab2-mapreduce/coordinator.ts';
import { startWithCoordinator } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The coordinator waits until a task is completed before it assigns the next one.',
  killers: ['2b-parallel-maps'],
  rule: 'keeps-workers-busy',
});

class Mutant extends Coordinator {
  protected override async keepBusy(worker: NodeId): Promise<void> {
    // A single loop serves all workers, round-robin.
    for (let turn = 0; worker === this.workers[0] && !this.isFinished(); turn++) {
      const next = this.workers[turn % this.workers.length] ?? worker;
      const task = this.chooseTask(next);
      if (task) await this.assign(task, next);
      else await this.env.sleep(20);
    }
  }
}

export const start = startWithCoordinator(Mutant);
