import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import { Coordinator, type Task } from '../../../../solutions/lab2-mapreduce/coordinator.ts';
import { startWithCoordinator } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The coordinator ends the job as soon as it has assigned the last reduce task.',
  killers: ['2b-parallel-reduces'],
  rule: 'done-means-done',
});

class Mutant extends Coordinator {
  readonly #givenOut = new Set<Task>();

  protected override prepareRequest(task: Task, worker: NodeId) {
    this.#givenOut.add(task);
    return super.prepareRequest(task, worker);
  }

  protected override isFinished(): boolean {
    return this.reduces.every((task) => this.#givenOut.has(task));
  }
}

export const start = startWithCoordinator(Mutant);
