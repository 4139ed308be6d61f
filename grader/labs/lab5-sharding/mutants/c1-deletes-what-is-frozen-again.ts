import { defineMutant } from '#kit/mutant';
import { holdingDecisions } from '../../../../solutions/lab5-sharding/holdings.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A group applies a stale delete to a shard that a later configuration has frozen again.',
  killers: ['5c-crash-freeze'],
  rule: 'handed-over-until-installed',
});

export const start = startWithDecisions({
  ...holdingDecisions,
  mayDelete: ({ isFrozen }) => isFrozen,
});
