/** Pure functions that assign shards to groups and compute the next configuration. */
import type { NodeId } from '#harness';
import { SHARDS } from '../../../../../labs/lab5-sharding/types.ts';
import type {
  Balanced,
  Config,
  GroupId,
  NextConfig,
  Shard,
} from '../../../../../labs/lab5-sharding/types.ts';

/** A1. Keeps the groups' shard counts within one of each other, with as few moves as possible. */
export const balanced: Balanced = (shards, groups) => {
  const countOf = (group: GroupId): number => shards.filter((owner) => owner === group).length;
  const fullestFirst = groups.toSorted((a, b) => countOf(b) - countOf(a));
  const share = Math.floor(SHARDS / groups.length);
  const extras = SHARDS % groups.length;
  const room = new Map<GroupId, number>(
    fullestFirst.map((group, rank) => [group, share + (rank < extras ? 1 : 0)]),
  );
  const hasRoom = (group: GroupId): boolean => (room.get(group) ?? 0) > 0;
  const giveTo = (group: GroupId): GroupId => {
    room.set(group, (room.get(group) ?? 0) - 1);
    return group;
  };
  const kept = shards.map((owner) => (owner !== null && hasRoom(owner) ? giveTo(owner) : null));
  return kept.map((owner) => owner ?? giveTo(groups.find(hasRoom) as GroupId));
};

/**
 * A2. Returns a new configuration, because received objects are read-only. If the change has no
 * effect, returns `config` itself.
 */
export const nextConfig: NextConfig = (config, change) => {
  const num = config.num + 1;
  if ('move' in change) {
    if (!(change.to in config.groups) || config.shards[change.move] === change.to) return config;
    const shards = config.shards.map((owner, shard) => (shard === change.move ? change.to : owner));
    return { num, shards, groups: config.groups };
  }
  const groups: Config['groups'] =
    'join' in change
      ? { ...change.join, ...config.groups }
      : Object.fromEntries(
          Object.entries(config.groups).filter(([id]) => !change.leave.includes(id)),
        );
  const ids = Object.keys(groups);
  if (ids.length === 0 || ids.length === Object.keys(config.groups).length) return config;
  return { num, shards: balanced(config.shards, ids), groups };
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
  return after.shards.flatMap((owner, shard): Move[] => {
    const oldOwner = before.shards[shard];
    if (owner === null || owner === oldOwner) return [];
    const from = oldOwner ? (before.groups[oldOwner] ?? []) : null;
    return [{ shard, num: after.num, from, to: after.groups[owner] ?? [] }];
  });
}
