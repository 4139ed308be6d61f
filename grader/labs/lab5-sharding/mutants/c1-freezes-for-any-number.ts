import { defineMutant } from '#kit/mutant';
import { holdingDecisions } from '../../../../solutions/lab5-sharding/holdings.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A group freezes a shard without checking the configuration number.',
  killers: ['5c-crash-freeze'],
  rule: 'old-steps-do-nothing',
});

export const start = startWithDecisions({
  ...holdingDecisions,
  mayFreeze: () => true,
});
