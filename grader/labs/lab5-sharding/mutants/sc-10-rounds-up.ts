import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab5-sharding/node.ts';
import type { Balanced } from '../../../../labs/lab5-sharding/types.ts';
import { parts } from '../../../../solutions/lab5-sharding/index.ts';

export const declaration = defineMutant({
  mistake: "A controller rounds each group's share up, so the last groups get too few shards.",
  killers: ['5a-balanced'],
  rule: 'balanced',
});

const balanced: Balanced = (shards, groups) => {
  const share = Math.ceil(shards.length / groups.length);
  const isKept = shards.map(
    (owner, shard) =>
      groups.includes(owner ?? '') &&
      shards.slice(0, shard).filter((one) => one === owner).length < share,
  );
  const kept = shards.filter((_, shard) => isKept[shard]);
  const open = groups.flatMap((group) => {
    const missing = share - kept.filter((owner) => owner === group).length;
    return Array.from({ length: missing }, () => group);
  });
  return shards.map((owner, shard) => (isKept[shard] ? owner : (open.shift() ?? null)));
};

export const start = startWith({ ...parts, balanced });
