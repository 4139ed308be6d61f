import { defineMutant } from '#kit/mutant';
import { Coordinator } from '../../../../solutions/lab2-mapreduce/coordinator.ts';
import { startWithCoordinator } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The coordinator never reassigns the task of an unresponsive worker.',
  killers: ['2c-crash-during-map', '2c-crash-in-last-task'],
  rule: 'finishes',
});

class Mutant extends Coordinator {
  protected override isSilent(): boolean {
    return false;
  }

  protected override needsBackup(): boolean {
    return false;
  }
}

export const start = startWithCoordinator(Mutant);
