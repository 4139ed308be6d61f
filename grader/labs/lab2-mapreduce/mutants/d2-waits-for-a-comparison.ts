import { defineMutant } from '#kit/mutant';
import { Coordinator, type Task } from '../../../../solutions/lab2-mapreduce/coordinator.ts';
import { startWithCoordinator } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The coordinator starts no backup until another task of the same kind has completed.',
  killers: ['2d-slow-reduce'],
  rule: 'backs-up-stragglers',
  curedByWaits: { message: 'A slow worker then times out, so its task is reassigned.' },
});

class Mutant extends Coordinator {
  protected override needsBackup(task: Task): boolean {
    return this.durations[task.kind].length > 0 && super.needsBackup(task);
  }
}

export const start = startWithCoordinator(Mutant);
