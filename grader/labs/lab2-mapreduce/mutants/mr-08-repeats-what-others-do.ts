import { defineMutant } from '#kit/mutant';
import { Coordinator } from '../../../../solutions/lab2-mapreduce/coordinator.ts';
import { startWithCoordinator } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The coordinator starts a backup of any running task as soon as a worker is idle.',
  killers: ['2b-long-task', '2d-slow-map'],
  rule: 'few-reruns',
});

class Mutant extends Coordinator {
  protected override needsBackup(): boolean {
    return true;
  }
}

export const start = startWithCoordinator(Mutant);
