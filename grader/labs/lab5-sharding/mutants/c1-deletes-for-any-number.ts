import { defineMutant } from '#kit/mutant';
import { holdingDecisions } from '../../../../solutions/lab5-sharding/holdings.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A group deletes a shard without checking the configuration number.',
  killers: ['5c-crash-delete'],
  rule: 'serves-its-shards',
});

export const start = startWithDecisions({
  ...holdingDecisions,
  mayDelete: () => true,
  afterDelete: ({ num }) => ({ num, state: null, isFrozen: true }),
});
