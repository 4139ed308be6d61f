import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab5-sharding/node.ts';
import type { NextConfig } from '../../../../labs/lab5-sharding/types.ts';
import { balanced, nextConfig as rightly } from '../../../../solutions/lab5-sharding/balance.ts';
import { parts } from '../../../../solutions/lab5-sharding/index.ts';

export const declaration = defineMutant({
  mistake: 'A controller rebalances the shards after a `move`.',
  killers: ['5a-move'],
  rule: 'only-the-change',
});

const nextConfig: NextConfig = (config, change) => {
  const next = rightly(config, change);
  return next === config
    ? config
    : { ...next, shards: balanced(next.shards, Object.keys(next.groups)) };
};

export const start = startWith({ ...parts, nextConfig });
