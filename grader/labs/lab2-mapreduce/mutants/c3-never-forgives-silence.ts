import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import {
  Coordinator,
  isCompleted,
  type Task,
} from '../../../../solutions/lab2-mapreduce/coordinator.ts';
import { startWithCoordinator } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The coordinator never assigns another task to a worker that was once unresponsive.',
  killers: ['2c-all-crash'],
  rule: 'finishes',
});

class Mutant extends Coordinator {
  readonly #dead = new Set<NodeId>();

  protected override async assign(task: Task, worker: NodeId): Promise<void> {
    const began = this.env.now();
    await super.assign(task, worker);
    if (!isCompleted(task) || this.env.now() - began > 1500) this.#dead.add(worker);
  }

  protected override chooseTask(worker: NodeId): Task | undefined {
    return this.#dead.has(worker) ? undefined : super.chooseTask(worker);
  }
}

export const start = startWithCoordinator(Mutant);
