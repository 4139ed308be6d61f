import { defineMutant } from '#kit/mutant';
import { Coordinator } from '../../../../solutions/lab2-mapreduce/coordinator.ts';
import { startWithCoordinator } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The coordinator starts no backup tasks.',
  killers: ['2d-slow-map', '2d-slow-reduce'],
  rule: 'backs-up-stragglers',
  curedByWaits: { message: 'A slow worker then times out, so its task is reassigned.' },
});

class Mutant extends Coordinator {
  protected override needsBackup(): boolean {
    return false;
  }
}

export const start = startWithCoordinator(Mutant);
