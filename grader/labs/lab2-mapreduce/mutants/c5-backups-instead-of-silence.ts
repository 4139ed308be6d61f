import { defineMutant } from '#kit/mutant';
import { Coordinator } from '../../../../solutions/lab2-mapreduce/coordinator.ts';
import { startWithCoordinator } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    "The coordinator doesn't detect unresponsive workers, and relies on backup tasks instead.",
  killers: ['2c-both-crash'],
  rule: 'finishes',
});

class Mutant extends Coordinator {
  protected override isSilent(): boolean {
    return false;
  }
}

export const start = startWithCoordinator(Mutant);
