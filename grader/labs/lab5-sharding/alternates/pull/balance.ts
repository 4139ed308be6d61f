import type {
  Balanced,
  Config,
  GroupId,
  NextConfig,
} from '../../../../../labs/lab5-sharding/types.ts';

type Owners = Config['shards'];
type Count = { readonly group: GroupId; readonly shards: number };

/** Sorts the groups by shard count, in ascending order. */
const rankGroups = (owners: Owners, groups: readonly GroupId[]): readonly Count[] =>
  groups
    .map((group) => ({ group, shards: owners.filter((owner) => owner === group).length }))
    .toSorted((a, b) => a.shards - b.shards);

/** Repeatedly moves a shard to the least loaded group, starting with unassigned shards. */
export const balanced: Balanced = (shards, groups) => {
  let owners = shards;
  for (;;) {
    const ranked = rankGroups(owners, groups);
    const [poorest, richest] = [ranked[0], ranked.at(-1)];
    if (!poorest || !richest) return owners;
    const ownerless = owners.findLastIndex((owner) => owner === null || !groups.includes(owner));
    if (ownerless < 0 && richest.shards - poorest.shards < 2) return owners;
    const given = ownerless < 0 ? owners.lastIndexOf(richest.group) : ownerless;
    owners = owners.with(given, poorest.group);
  }
};

function withGroups(config: Config, groups: Config['groups']): Config {
  const names = Object.keys(groups);
  return { num: config.num + 1, shards: balanced(config.shards, names), groups };
}

export const nextConfig: NextConfig = (config, change) => {
  const { groups, shards } = config;
  if ('move' in change) {
    const isMove = Object.hasOwn(groups, change.to) && shards[change.move] !== change.to;
    if (!isMove) return config;
    return { num: config.num + 1, shards: shards.with(change.move, change.to), groups };
  }
  if ('join' in change) {
    const newcomers = Object.entries(change.join).filter(([name]) => !Object.hasOwn(groups, name));
    if (newcomers.length === 0) return config;
    return withGroups(config, { ...groups, ...Object.fromEntries(newcomers) });
  }
  const all = Object.entries(groups);
  const staying = all.filter(([name]) => !change.leave.includes(name));
  if (staying.length === 0 || staying.length === all.length) return config;
  return withGroups(config, Object.fromEntries(staying));
};
