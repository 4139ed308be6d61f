/**
 * A pull-based design: controllers only write configurations. Each group reads them from the
 * directory in order, records them in its log, and fetches its new shards. Its leader freezes each
 * shard at the old owner, installs it locally, and then deletes the old copy.
 *
 * It also differs from the solution wherever the contract allows:
 * - A change returns as soon as it is in the directory, so a shard may be reassigned to a third
 *   group before the second has received it.
 * - Requests to the directory have no session.
 * - Client IDs come from a per-shard counter instead of the log index.
 * - An old owner still answers duplicates of requests that it executed before the freeze.
 * - The clerk, the store and the sessions don't reuse Lab 4.
 *
 * Part D isn't implemented.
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
