/** Pure functions that assign shards to groups and compute the next configuration. */
import type { NodeId } from '#harness';
import type {
  Balanced,
  Config,
  GroupId,
  NextConfig,
  Shard,
} from '../../../../../labs/lab5-sharding/types.ts';

/** Returns how many shards each group should have. The fullest groups get the extra ones. */
function computeTargets(
  shards: Config['shards'],
  groups: readonly GroupId[],
): Map<GroupId, number> {
  const countOf = (group: GroupId): number => shards.filter((owner) => owner === group).length;
  const fullestFirst = groups.toSorted((a, b) => countOf(b) - countOf(a));
  const share = Math.floor(shards.length / groups.length);
  const extras = shards.length % groups.length;
  return new Map(fullestFirst.map((group, rank) => [group, rank < extras ? share + 1 : share]));
}

/** A1. Keeps the groups' shard counts within one of each other, with as few moves as possible. */
export const balanced: Balanced = (shards, groups) => {
  // A group has one free slot for each shard that it should end up with.
  const slots: GroupId[] = [];
  for (const [group, target] of computeTargets(shards, groups))
    for (let i = 0; i < target; i++) slots.push(group);

  // A shard stays where it is if its owner has a free slot.
  const kept = shards.map((owner) => {
    if (owner === null || !slots.includes(owner)) return null;
    slots.splice(slots.indexOf(owner), 1);
    return owner;
  });
  // The other shards fill the remaining slots.
  return kept.map((owner) => owner ?? slots.shift() ?? null);
};

/**
 * A2. Returns a new configuration, because received objects are read-only. If the change has no
 * effect, returns `config` itself.
 */
export const nextConfig: NextConfig = (config, change) => {
  if ('join' in change) return withGroups(config, { ...change.join, ...config.groups });
  if ('leave' in change) {
    const staying = Object.entries(config.groups).filter(([id]) => !change.leave.includes(id));
    return withGroups(config, Object.fromEntries(staying));
  }
  const { move: shard, to } = change;
  if (!Object.hasOwn(config.groups, to) || config.shards[shard] === to) return config;
  return { num: config.num + 1, shards: config.shards.with(shard, to), groups: config.groups };
};

/** Returns the configuration after a join or a leave that results in these groups. */
function withGroups(config: Config, groups: Config['groups']): Config {
  const ids = Object.keys(groups);
  if (ids.length === 0 || ids.length === Object.keys(config.groups).length) return config;
  return { num: config.num + 1, shards: balanced(config.shards, ids), groups };
}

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
  const moves: Move[] = [];
  for (const [shard, owner] of after.shards.entries()) {
    const oldOwner = before.shards[shard];
    if (owner === null || owner === oldOwner) continue;
    const from = oldOwner ? (before.groups[oldOwner] ?? []) : null;
    moves.push({ shard, num: after.num, from, to: after.groups[owner] ?? [] });
  }
  return moves;
}
