import { defineMutant } from '#kit/mutant';
import { limitWorkers } from './shared/limit-workers.ts';
import { startWithCoordinator } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The coordinator gives a reduce task to at most ten different workers.',
  killers: ['2c-death-at-each-step'],
  rule: 'finishes',
});

export const start = startWithCoordinator(limitWorkers('reduce'));
