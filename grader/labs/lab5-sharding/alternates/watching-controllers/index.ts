/**
 * Controllers push the shards, as in the solution, but they also watch each other: during a
 * migration, each polls the directory to see whether another has finished it. This program was
 * written from the assignment alone.
 *
 * It also differs in details. Balancing breaks ties differently, so a shard may get a different
 * owner. A clerk treats an unassigned shard like a `wrong-group` reply. Each migration step is
 * decided by comparing configuration numbers. Part D isn't implemented.
 */
import { startWith } from '../../../../../labs/lab5-sharding/node.ts';
import { balanced, nextConfig } from './balance.ts';
import { createClerk } from './clerk.ts';
import { createController } from './controller.ts';
import { createGroup } from './group.ts';

export const start = startWith({
  balanced,
  nextConfig,
  createGroup,
  createClerk,
  createController,
});
