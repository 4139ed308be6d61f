import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import { Coordinator, type Task } from '../../../../solutions/lab2-mapreduce/coordinator.ts';
import { startWithCoordinator } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The coordinator credits a late map result to the reduce task with the same index.',
  killers: ['2d-late-loser'],
  rule: 'done-means-done',
});

class Mutant extends Coordinator {
  protected override completeTask(task: Task, worker: NodeId): void {
    const phase = this.mayReduce() ? this.reduces : this.maps;
    super.completeTask(phase[task.index] ?? task, worker);
  }
}

export const start = startWithCoordinator(Mutant);
