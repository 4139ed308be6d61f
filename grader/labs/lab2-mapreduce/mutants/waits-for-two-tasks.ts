import { defineMutant } from '#kit/mutant';
import { Coordinator, type Task } from '../../../../solutions/lab2-mapreduce/coordinator.ts';
import { startWithCoordinator } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A coordinator starts a backup only after twice the average time of a task.',
  killers: ['2d-long-tasks'],
  rule: 'backs-up-stragglers',
});

class Mutant extends Coordinator {
  protected override needsBackup(task: Task): boolean {
    const durations = this.durations[task.kind];
    const total = durations.reduce((sum, duration) => sum + duration, 0);
    const age = this.env.now() - Math.min(...task.attempts.values());
    return super.needsBackup(task) && age * durations.length >= 2 * total;
  }
}

export const start = startWithCoordinator(Mutant);
