import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import { Coordinator } from '../../../../solutions/lab2-mapreduce/coordinator.ts';
import { startWithCoordinator } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The coordinator never assigns another task to a worker that was once idle.',
  killers: ['2c-crash-in-last-task'],
  rule: 'finishes',
});

class Mutant extends Coordinator {
  protected override async keepBusy(worker: NodeId): Promise<void> {
    for (let task = this.chooseTask(worker); task; task = this.chooseTask(worker))
      await this.assign(task, worker);
  }
}

export const start = startWithCoordinator(Mutant);
