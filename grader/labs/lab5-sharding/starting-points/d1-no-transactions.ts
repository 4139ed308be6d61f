/** Starting point for step D1: the sharded store is complete, but has no transactions. */
import { startWith } from '../../../../labs/lab5-sharding/node.ts';
import { createClerk } from '../../../../solutions/lab5-sharding/clerk.ts';
import { balanced, nextConfig } from '../../../../solutions/lab5-sharding/balance.ts';
import { createController } from '../../../../solutions/lab5-sharding/controller.ts';
import { createGroup } from '../../../../solutions/lab5-sharding/group.ts';

export const start = startWith({
  balanced,
  nextConfig,
  createGroup,
  createClerk,
  createController,
});
