import { defineMutant } from '#kit/mutant';
import type { NodeId } from '#harness';
import { Coordinator, type Task } from '../../../../solutions/lab2-mapreduce/coordinator.ts';
import { startWithCoordinator } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A restarted coordinator never finishes the job if there is no task left to assign.',
  killers: ['2e-restart-at-the-end'],
  rule: 'finishes',
});

class Mutant extends Coordinator {
  #hasAssigned = false;

  protected override assign(task: Task, worker: NodeId): Promise<void> {
    this.#hasAssigned = true;
    return super.assign(task, worker);
  }

  protected override endIfFinished(): void {
    if (this.#hasAssigned) super.endIfFinished();
  }
}

export const start = startWithCoordinator(Mutant);
