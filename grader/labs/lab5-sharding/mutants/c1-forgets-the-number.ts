import { defineMutant } from '#kit/mutant';
import { holdingDecisions } from '../../../../solutions/lab5-sharding/holdings.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A group discards a shard's configuration number when it deletes the shard.",
  killers: ['5c-crash-delete'],
  rule: 'changes-succeed',
});

export const start = startWithDecisions({
  ...holdingDecisions,
  afterDelete: () => undefined,
});
