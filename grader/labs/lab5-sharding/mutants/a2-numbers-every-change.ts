import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab5-sharding/node.ts';
import type { NextConfig } from '../../../../labs/lab5-sharding/types.ts';
import { nextConfig as rightly } from '../../../../solutions/lab5-sharding/balance.ts';
import { parts } from '../../../../solutions/lab5-sharding/index.ts';

export const declaration = defineMutant({
  mistake: 'A controller creates a new configuration even if a change has no effect.',
  killers: ['5a-first-group'],
  rule: 'only-the-change',
});

const nextConfig: NextConfig = (config, change) => ({
  ...rightly(config, change),
  num: config.num + 1,
});

export const start = startWith({ ...parts, nextConfig });
