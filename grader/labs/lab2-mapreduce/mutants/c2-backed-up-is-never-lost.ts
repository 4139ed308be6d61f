import { defineMutant } from '#kit/mutant';
import type { NodeId } from '#harness';
import { Coordinator, type Task } from '../../../../solutions/lab2-mapreduce/coordinator.ts';
import type { MissingOutput } from '../../../../solutions/lab2-mapreduce/protocol.ts';
import { startWithCoordinator } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The coordinator never reruns a map task that had a backup, even if its output is lost.',
  killers: ['2c-death-at-each-step'],
  rule: 'finishes',
});

class Mutant extends Coordinator {
  readonly #backedUp = new Set<Task | undefined>();

  protected override completeTask(task: Task, worker: NodeId): void {
    if (task.completedBy === undefined && task.attempts.size > 1) this.#backedUp.add(task);
    super.completeTask(task, worker);
  }

  protected override markOutputLost(missing: MissingOutput): void {
    if (!this.#backedUp.has(this.maps[missing.map])) super.markOutputLost(missing);
  }
}

export const start = startWithCoordinator(Mutant);
