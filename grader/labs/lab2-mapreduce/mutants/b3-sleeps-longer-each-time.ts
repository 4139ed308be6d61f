import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import { Coordinator } from '../../../../solutions/lab2-mapreduce/coordinator.ts';
import { startWithCoordinator } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The coordinator doubles its sleep time whenever it has no task for a worker.',
  killers: ['2b-late-barrier'],
  rule: 'shares-reduce-tasks',
});

class Mutant extends Coordinator {
  protected override async keepBusy(worker: NodeId): Promise<void> {
    for (let pause = 20; !this.isFinished(); pause = Math.min(2 * pause, 2000)) {
      const task = this.chooseTask(worker);
      if (task) await this.assign(task, worker);
      if (task) pause = 10;
      else await this.env.sleep(pause);
    }
  }
}

export const start = startWithCoordinator(Mutant);
