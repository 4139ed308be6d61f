/** Pure functions that check a shard map against the previous one. */
import { shorten } from '#harness';
import {
  SHARDS,
  type Change,
  type Config,
  type GroupId,
} from '../../../../../labs/lab5-sharding/types.ts';
import { describeDifference } from '../../../../kit/differences.ts';
import { isDeepEqual } from '../../../../kit/values.ts';

type Owners = Config['shards'];
export type MapProblem = {
  readonly rule: 'shards-have-owners' | 'balanced' | 'few-moves' | 'only-the-change';
  readonly text: string;
};

/** Quotes an ID unless it's a plain word: `0` would read as a count, and `g 1` as two IDs. */
export const formatGroup = (group: GroupId): string => shorten(group);

export const formatGroups = (groups: readonly GroupId[]): string =>
  groups.map(formatGroup).join(', ');

const formatOwner = (owner: GroupId | null | undefined, none: string): string =>
  owner === null || owner === undefined ? none : formatGroup(owner);

/** The owners of all shards: `g1 g1 g1 g1 g2 g2 g2 g2`. */
export const formatOwners = (owners: Owners): string =>
  owners.map((owner) => formatOwner(owner, '-')).join(' ');

const countOf = (owners: Owners, groups: readonly GroupId[]): readonly number[] =>
  groups.map((group) => owners.filter((owner) => owner === group).length);

const countMoves = (before: Owners, after: Owners): number =>
  after.filter((owner, shard) => owner !== before[shard]).length;

/**
 * Returns the minimum number of moves needed to balance the map. If the shards don't divide evenly,
 * the groups that already have the most get one extra each.
 */
export function fewestMoves(before: Owners, groups: readonly GroupId[]): number {
  const [share, rest] = [Math.floor(SHARDS / groups.length), SHARDS % groups.length];
  const counts = countOf(before, groups).toSorted((a, b) => b - a);
  const kept = counts.map((count, i) => Math.min(count, i < rest ? share + 1 : share));
  return SHARDS - kept.reduce((sum, count) => sum + count, 0);
}

function findOwnerProblem(after: Owners, groups: readonly GroupId[]): MapProblem | undefined {
  const shard = Array.from({ length: SHARDS }, (_, i) => i).find(
    (i) => !groups.includes(after[i] ?? ''),
  );
  if (shard === undefined) return undefined;
  const text =
    `Shard ${shard} is assigned to ${formatOwner(after[shard], 'no group')}, but the groups are ` +
    `${formatGroups(groups) || 'none'}.`;
  return { rule: 'shards-have-owners', text };
}

const describeMoves = (before: Owners, after: Owners): string =>
  `The owners change from ${formatOwners(before)} to ${formatOwners(after)}. ` +
  `That moves ${countMoves(before, after)} shards`;

function findExcessMoves(before: Owners, after: Owners, fewest: number): MapProblem | undefined {
  if (countMoves(before, after) <= fewest) return undefined;
  const text = `${describeMoves(before, after)}, but ${fewest} would be enough.`;
  return { rule: 'few-moves', text };
}

/** Checks the assignment of shards after a join or a leave. */
export function findBalanceProblem(
  before: Owners,
  after: Owners,
  groups: readonly GroupId[],
): MapProblem | undefined {
  const problem = findOwnerProblem(after, groups);
  if (problem) return problem;
  const counts = countOf(after, groups);
  const [least, most] = [Math.min(...counts), Math.max(...counts)];
  if (most - least <= 1) return findExcessMoves(before, after, fewestMoves(before, groups));
  const [fullest, emptiest] = [most, least].map((count) =>
    formatGroup(groups[counts.indexOf(count)] ?? ''),
  );
  const text =
    `Group ${fullest} has ${most} shards, but group ${emptiest} has ${least}. ` +
    `The owners are ${formatOwners(after)}.`;
  return { rule: 'balanced', text };
}

const haveSameIds = (a: Config['groups'], b: Config['groups']): boolean =>
  isDeepEqual(Object.keys(a).toSorted(), Object.keys(b).toSorted());

/** Checks what must hold for a new configuration, whichever change was requested. */
export function findConfigProblem(before: Config, after: Config): MapProblem | undefined {
  const groups = Object.keys(after.groups);
  if (!haveSameIds(before.groups, after.groups))
    return findBalanceProblem(before.shards, after.shards, groups);
  // A `move` that also reassigns other shards isn't just inefficient: it makes a change that nobody
  // requested. Report it as `only-the-change`.
  const problem = findOwnerProblem(after.shards, groups);
  if (problem || countMoves(before.shards, after.shards) <= 1) return problem;
  const text =
    `${describeMoves(before.shards, after.shards)}, but at most one may move while the groups ` +
    'stay the same.';
  return { rule: 'only-the-change', text };
}

/** Returns the groups after a change, or undefined if the change has no effect. */
function groupsAfter({ shards, groups }: Config, change: Change): Config['groups'] | undefined {
  if ('move' in change)
    return change.to in groups && shards[change.move] !== change.to ? groups : undefined;
  const next =
    'join' in change
      ? { ...change.join, ...groups }
      : Object.fromEntries(Object.entries(groups).filter(([id]) => !change.leave.includes(id)));
  const count = Object.keys(next).length;
  return count === 0 || count === Object.keys(groups).length ? undefined : next;
}

/** Whether applying `change` to `before` results in the groups that `after` has. */
export const leadsToGroups = (before: Config, change: Change, after: Config): boolean =>
  haveSameIds(groupsAfter(before, change) ?? before.groups, after.groups);

/** Says how a configuration's groups differ from the previous one's. */
export function describeGroupChange(before: Config, after: Config): string {
  const [old, now] = [before, after].map(
    ({ groups }) => formatGroups(Object.keys(groups)) || 'none',
  );
  return haveSameIds(before.groups, after.groups)
    ? `keeps the groups ${now}`
    : `changes the groups from ${old} to ${now}`;
}

/** Checks that `after` is a valid result of applying `change` to `before`. */
export function findChangeProblem(
  before: Config,
  change: Change,
  after: Config,
): MapProblem | undefined {
  const groups = groupsAfter(before, change);
  const fail = (text: string): MapProblem => ({ rule: 'only-the-change', text });
  if (!groups)
    return isDeepEqual(before, after)
      ? undefined
      : fail(
          'This change has no effect, so the configuration should stay the same, but ' +
            `${describeDifference('config', before, after)}.`,
        );
  if ('move' in change && after.shards[change.move] !== change.to)
    return fail(
      `Shard ${change.move} should belong to ${formatGroup(change.to)}, ` +
        `not to ${formatOwner(after.shards[change.move], 'nobody')}.`,
    );
  if (isDeepEqual(before, after))
    return fail(
      'The configuration is unchanged, but its groups should be ' +
        `${formatGroups(Object.keys(groups))}.`,
    );
  if (after.num !== before.num + 1)
    return fail(
      `The new configuration has number ${after.num}, but should have ${before.num + 1}.`,
    );
  if (!isDeepEqual(after.groups, groups))
    return fail(
      `The groups should be ${formatGroups(Object.keys(groups))}, each with its servers, but ` +
        `${describeDifference('groups', groups, after.groups)}.`,
    );
  return findConfigProblem(before, after);
}

/** Whether `change` would have no effect, because it is already applied or isn't allowed. */
export function includesChange(config: Config, change: Change): boolean {
  return groupsAfter(config, change) === undefined;
}
