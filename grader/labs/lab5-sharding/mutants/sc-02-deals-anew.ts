import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab5-sharding/node.ts';
import type { Balanced } from '../../../../labs/lab5-sharding/types.ts';
import { nextConfig } from '../../../../solutions/lab5-sharding/balance.ts';
import { parts } from '../../../../solutions/lab5-sharding/index.ts';

export const declaration = defineMutant({
  mistake: 'A controller reassigns all shards from scratch after each change.',
  killers: ['5a-few-moves'],
  rule: 'few-moves',
});

const balanced: Balanced = (shards, groups) =>
  shards.map((_, shard) => groups[shard % groups.length] ?? null);

export const start = startWith({ ...parts, balanced, nextConfig });
