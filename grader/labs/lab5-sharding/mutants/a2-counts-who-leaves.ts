import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab5-sharding/node.ts';
import type { NextConfig } from '../../../../labs/lab5-sharding/types.ts';
import { parts } from '../../../../solutions/lab5-sharding/index.ts';

export const declaration = defineMutant({
  mistake:
    'A controller ignores a `leave` that lists as many groups as the map has, even unknown ones.',
  killers: ['5a-first-group'],
  rule: 'only-the-change',
});

const nextConfig: NextConfig = (config, change) =>
  'leave' in change && change.leave.length >= Object.keys(config.groups).length
    ? config
    : parts.nextConfig(config, change);

export const start = startWith({ ...parts, nextConfig });
