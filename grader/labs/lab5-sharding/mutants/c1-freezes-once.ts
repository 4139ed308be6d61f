import { defineMutant } from '#kit/mutant';
import { holdingDecisions } from '../../../../solutions/lab5-sharding/holdings.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A group rejects a repeated freeze.',
  killers: ['5c-crash-freeze'],
  rule: 'handed-over-until-installed',
});

export const start = startWithDecisions({
  ...holdingDecisions,
  mayRepeatFreeze: () => false,
});
