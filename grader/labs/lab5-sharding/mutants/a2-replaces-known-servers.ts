import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab5-sharding/node.ts';
import type { NextConfig } from '../../../../labs/lab5-sharding/types.ts';
import { parts } from '../../../../solutions/lab5-sharding/index.ts';

export const declaration = defineMutant({
  mistake: 'A `join` that includes a new group also replaces the servers of existing groups.',
  killers: ['5a-first-group'],
  rule: 'only-the-change',
});

const nextConfig: NextConfig = (config, change) => {
  const next = parts.nextConfig(config, change);
  if (next === config || !('join' in change)) return next;
  return { ...next, groups: { ...next.groups, ...change.join } };
};

export const start = startWith({ ...parts, nextConfig });
