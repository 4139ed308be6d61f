import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab5-sharding/node.ts';
import type { Balanced } from '../../../../labs/lab5-sharding/types.ts';
import { balanced as rightly } from '../../../../solutions/lab5-sharding/balance.ts';
import { parts } from '../../../../solutions/lab5-sharding/index.ts';

export const declaration = defineMutant({
  mistake: 'A controller leaves unowned shards unassigned.',
  killers: ['5a-balanced'],
  rule: 'shards-have-owners',
});

const balanced: Balanced = (shards, groups) =>
  rightly(shards, groups).map((owner, shard) => (shards[shard] === null ? null : owner));

export const start = startWith({ ...parts, balanced });
