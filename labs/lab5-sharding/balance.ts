/** Pure functions that assign shards to groups and compute the next configuration. */
import { todo, type NodeId } from '#harness';
import type { Balanced, Config, NextConfig, Shard } from './types.ts';

/** A1. Keeps the groups' shard counts within one of each other, with as few moves as possible. */
export const balanced: Balanced = (shards, groups) => {
  return todo('A1');
};

/**
 * A2. Returns a new configuration, because received objects are read-only. If the change has no
 * effect, returns `config` itself.
 */
export const nextConfig: NextConfig = (config, change) => {
  return todo('A2');
};

/** A shard that changes owner, with the servers of its old and new owners. */
export type Move = {
  readonly shard: Shard;
  /** The number of the configuration that moves the shard. */
  readonly num: number;
  /** The servers of the old owner; null for a new shard. */
  readonly from: readonly NodeId[] | null;
  readonly to: readonly NodeId[];
};

/** B3. Lists the shards that change owner. An old owner may be missing from `after`. */
export function movesOf(before: Config, after: Config): readonly Move[] {
  return todo('B3');
}
