import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import {
  Coordinator,
  isCompleted,
  type Task,
} from '../../../../solutions/lab2-mapreduce/coordinator.ts';
import { startWithCoordinator } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The coordinator gives each worker a fixed share of the tasks.',
  killers: ['2b-parallel-maps'],
  rule: 'keeps-workers-busy',
});

class Mutant extends Coordinator {
  protected override chooseTask(worker: NodeId): Task | undefined {
    const own = this.workers.indexOf(worker);
    const tasks = this.mayReduce() ? this.reduces : this.maps;
    return tasks.find((task) => !isCompleted(task) && task.index % this.workers.length === own);
  }
}

export const start = startWithCoordinator(Mutant);
