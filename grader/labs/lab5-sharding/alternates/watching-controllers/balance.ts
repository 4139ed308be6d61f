/** Pure functions that assign shards to groups and compute the next configuration. */
import type { NodeId } from '#harness';
import type {
  Balanced,
  Change,
  Config,
  GroupId,
  NextConfig,
  Shard,
} from '../../../../../labs/lab5-sharding/types.ts';

/** Evens out the groups' shard counts to within one, moving as few shards as possible. */
export const balanced: Balanced = (shards, groups) => {
  const open = sharesOf(shards, groups);
  const take = (owner: GroupId): boolean => {
    const places = open.get(owner) ?? 0;
    if (places > 0) open.set(owner, places - 1);
    return places > 0;
  };
  const kept = shards.map((owner) => (owner !== null && take(owner) ? owner : null));
  const takers = [...open].flatMap(([group, places]) => Array<GroupId>(places).fill(group));
  return kept.map((owner) => owner ?? takers.pop() ?? null);
};

/** Returns each group's target count. Extra shards go to the groups that have the most now. */
function sharesOf(shards: Config['shards'], groups: readonly GroupId[]): Map<GroupId, number> {
  const countOf = (group: GroupId): number => shards.filter((owner) => owner === group).length;
  const largestFirst = groups.toSorted((a, b) => countOf(b) - countOf(a));
  const share = Math.floor(shards.length / groups.length);
  const left = shards.length % groups.length;
  return new Map(largestFirst.map((group, rank) => [group, rank < left ? share + 1 : share]));
}

/** Returns a new object, since `config` is frozen, or `config` itself if nothing changes. */
export const nextConfig: NextConfig = (config, change) => {
  const next = { ...config, num: config.num + 1 };
  if ('move' in change) {
    const { move, to } = change;
    if (!Object.hasOwn(config.groups, to) || config.shards[move] === to) return config;
    return { ...next, shards: config.shards.with(move, to) };
  }
  const groups = groupsAfter(config.groups, change);
  const ids = Object.keys(groups);
  // A join only adds groups and a leave only removes them, so an equal count means no change.
  if (ids.length === 0 || ids.length === Object.keys(config.groups).length) return config;
  return { ...next, shards: balanced(config.shards, ids), groups };
};

function groupsAfter(
  groups: Config['groups'],
  change: Exclude<Change, { move: Shard }>,
): Config['groups'] {
  if ('join' in change) return { ...change.join, ...groups };
  return Object.fromEntries(Object.entries(groups).filter(([id]) => !change.leave.includes(id)));
}

/** A shard migration, with the servers of the old and new owners. */
export type Move = {
  readonly shard: Shard;
  /** The configuration that causes the move. */
  readonly num: number;
  /** The servers of the old owner; null for a new shard. */
  readonly from: readonly NodeId[] | null;
  readonly to: readonly NodeId[];
};

/**
 * Lists the shards that change owner. Looks up the old owner's servers in `before`, because a group
 * that has left is no longer listed in `after`.
 */
export function movesOf(before: Config, after: Config): readonly Move[] {
  return after.shards.flatMap((owner, shard) => {
    const to = serversOf(after, shard);
    if (!to || owner === before.shards[shard]) return [];
    return { shard, num: after.num, from: serversOf(before, shard), to };
  });
}

/** Returns the servers of a shard's owner, or null if the shard is unassigned. */
export function serversOf({ shards, groups }: Config, shard: Shard): readonly NodeId[] | null {
  const owner = shards[shard] ?? null;
  return owner === null ? null : (groups[owner] ?? null);
}
