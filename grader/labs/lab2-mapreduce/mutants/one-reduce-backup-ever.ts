import { defineMutant } from '#kit/mutant';
import { Coordinator, type Task } from '../../../../solutions/lab2-mapreduce/coordinator.ts';
import { startWithCoordinator } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A reduce task gets only one backup, even if that backup's worker crashes.",
  killers: ['2d-lost-reduce-backup'],
  rule: 'finishes',
});

class Mutant extends Coordinator {
  readonly #backedUp = new Set<Task>();

  protected override needsBackup(task: Task): boolean {
    if (!super.needsBackup(task) || this.#backedUp.has(task)) return false;
    if (task.kind === 'reduce') this.#backedUp.add(task);
    return true;
  }
}

export const start = startWithCoordinator(Mutant);
