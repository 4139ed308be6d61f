import { defineMutant } from '#kit/mutant';
import { Coordinator } from '../../../../solutions/lab2-mapreduce/coordinator.ts';
import { startWithCoordinator } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The coordinator records a reduce task as completed as soon as it assigns the task.',
  killers: ['2e-storm'],
  rule: 'done-means-done',
});

class Mutant extends Coordinator {
  protected override saveJournal(): void {
    const started = this.reduces.filter(
      ({ completedBy, attempts }) => completedBy === undefined && attempts.size > 0,
    );
    for (const task of started) task.completedBy = [...task.attempts.keys()][0];
    super.saveJournal();
    for (const task of started) task.completedBy = undefined;
  }
}

export const start = startWithCoordinator(Mutant);
