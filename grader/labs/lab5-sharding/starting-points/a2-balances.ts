/** Starting point for step A2: shard balancing works, but `nextConfig` isn't implemented. */
import { todo } from '#harness';
import { startWith, type Parts } from '../../../../labs/lab5-sharding/node.ts';
import { partsWithoutControllers } from './a3-writes-nothing.ts';

export const partsWithoutConfigurations: Parts = {
  ...partsWithoutControllers,
  nextConfig: () => todo('A2'),
};

export const start = startWith(partsWithoutConfigurations);
