import { defineMutant } from '#kit/mutant';
import { Coordinator } from '../../../../solutions/lab2-mapreduce/coordinator.ts';
import { startWithCoordinator } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "The coordinator doesn't rerun a map task whose output is lost.",
  killers: ['2c-lost-map-output', '2c-quick-restart'],
  rule: 'finishes',
});

class Mutant extends Coordinator {
  protected override markOutputLost(): void {}
}

export const start = startWithCoordinator(Mutant);
