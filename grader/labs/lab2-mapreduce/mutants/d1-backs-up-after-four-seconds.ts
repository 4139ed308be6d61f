import { defineMutant } from '#kit/mutant';
import { Coordinator, type Task } from '../../../../solutions/lab2-mapreduce/coordinator.ts';
import { startWithCoordinator } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'The coordinator starts backup tasks only after four seconds, however short the tasks are.',
  killers: ['2d-slow-map', '2d-slow-reduce'],
  rule: 'backs-up-stragglers',
  curedByWaits: { message: 'A slow worker then times out, so its task is reassigned.' },
});

class Mutant extends Coordinator {
  protected override needsBackup({ attempts }: Task): boolean {
    return this.env.now() - Math.min(...attempts.values()) > 4000;
  }
}

export const start = startWithCoordinator(Mutant);
