/**
 * Varies the settings that a scenario leaves open, such as the cluster size, from seed to seed.
 * Seed 1 gets the simplest settings.
 */
import { createDice, type Intervention, type Millis, type NodeId, type Plain } from '#harness';
import type { Key } from '../../../../labs/lab4-kv/types.ts';
import { keepBareMajority } from '../../../kit/bare-majority.ts';
import { putUntilAnswered, waitForCatchUp } from './check-store.ts';
import type { KvStory } from './kv-story.ts';
import { writeUntilSnapshot } from './wide-faults.ts';
import { isRegistration, parseClientRequest } from './wire.ts';

/** Picks a cluster size. It may be 2, so don't use this if the cluster must survive a failure. */
export const varyClusterSize = (story: KvStory): number =>
  story.vary('cluster size', [3, 2, 3, 4, 3, 2, 2, 5]);

const ROUND_TRIP: Millis = 15;
const MAX_LATE_REQUESTS = 12;
const lateRequests = new WeakMap<KvStory, Intervention[]>();

/**
 * Whether a request can safely be duplicated. An operation without a session can't, because even a
 * correct server would execute it twice.
 */
const isSafeToRepeat = (message: Plain): boolean =>
  parseClientRequest(message)?.args.session !== undefined || isRegistration(message);

/**
 * On half of the seeds, holds copies of some of the clerks' requests for `deliverLateRequests`.
 * Call it before the scenario runs, if the scenario's step requires duplicate detection.
 */
export function keepLateRequests(story: KvStory): void {
  const dice = createDice(story.seed, 'late requests');
  const held: Intervention[] = [];
  lateRequests.set(story, held);
  let isEnabled: boolean | undefined;
  let count = 0;
  story.on('send', ({ node, to, number, message, forged }) => {
    isEnabled ??= story.vary('late requests', [false, false, true, true]);
    if (!isEnabled || forged || !isSafeToRepeat(message) || !story.clientIds.includes(node)) return;
    if (!lateRequests.has(story) || held.length >= MAX_LATE_REQUESTS) return;
    // The probability decreases, so that the copies are spread out in both short and long runs.
    if (!dice.chance(3 / (++count + 5))) return;
    // This bypasses the nemesis, which would release the copy in `endAllFaults`.
    held.push(story.world.intervene({ kind: 'hold', copy: true }, { from: node, to, number }));
  });
}

/** Stops `keepLateRequests`, and delivers the duplicates that it collected in random order. */
export async function deliverLateRequests(story: KvStory): Promise<void> {
  const held = lateRequests.get(story) ?? [];
  lateRequests.delete(story);
  if (held.length === 0) return;
  for (const copy of story.dice.shuffled(held)) copy.release();
  await story.sleep(10);
  await story.waitForReplies();
}

type ReplicaGroup = {
  /** The first server is the one that `buildBacklog` isolates. */
  readonly servers: readonly NodeId[];
  /** A key that the group serves, for filling its log. */
  readonly key: Key;
  /** Whether the scenario's step requires snapshots. */
  readonly hasSnapshots: boolean;
  /** Restart the group only after it has saved a snapshot. */
  readonly needsSnapshot?: boolean;
};

/**
 * Makes `count` concurrent writes. Tries the server with the highest applied index first, since it
 * is probably the leader.
 */
function write(story: KvStory, { servers, key }: ReplicaGroup, count: number): Promise<boolean[]> {
  const listServers = (): readonly NodeId[] =>
    servers.toSorted((a, b) => story.lastApplied(b) - story.lastApplied(a));
  return Promise.all(
    Array.from({ length: count }, () => putUntilAnswered(story, listServers, key)),
  );
}

async function restartGroup(story: KvStory, { servers }: ReplicaGroup): Promise<void> {
  await waitForCatchUp(story, servers);
  for (const id of servers) story.world.beginFault({ kind: 'crash', node: id }, { for: 1 });
  await story.sleep(2);
}

async function restartFromSnapshots(story: KvStory, group: ReplicaGroup): Promise<void> {
  if (group.hasSnapshots)
    await writeUntilSnapshot(story, group.servers, () => write(story, group, 4));
  await restartGroup(story, group);
}

/** Isolates a minority while the others execute a few writes, or enough for a snapshot. */
async function buildBacklog(story: KvStory, group: ReplicaGroup): Promise<void> {
  const { core, end } = keepBareMajority(story, [group.servers], group.servers.slice(1));
  const majority = { ...group, servers: core };
  await write(story, majority, 1);
  if (group.hasSnapshots && story.dice.chance(0.5))
    await writeUntilSnapshot(story, core, () => write(story, majority, 4));
  else await write(story, majority, story.dice.integer(0, 6));
  end();
  await waitForCatchUp(story, group.servers);
}

/**
 * On some seeds, makes servers rebuild their state before the final reads: from their logs, from
 * their snapshots, or from the leader. Returns whether it did. Call it after `endFaults`.
 */
export async function varyRecovery(story: KvStory, group: ReplicaGroup): Promise<boolean> {
  const recover = story.vary('recovery', [
    undefined,
    undefined,
    restartFromSnapshots,
    undefined,
    buildBacklog,
    undefined,
    group.hasSnapshots && !group.needsSnapshot ? restartGroup : undefined,
    undefined,
  ]);
  // Require a successful write first, since restarting a stuck server could hide the bug.
  if (!recover || (await write(story, group, 1)).includes(false)) return false;
  const witnessed = new Set(story.witnessed);
  await recover(story, group);
  // Discard witnesses (coverage conditions) that were only met during `recover`. The scenario has
  // to meet them without these extra faults.
  for (const name of story.witnessed) if (!witnessed.has(name)) story.witnessed.delete(name);
  return true;
}

/**
 * Tries to change the leader, so that the final check reads a different server's state. The
 * candidate is the group's first server after a recovery or, on some other seeds, a former leader.
 * It isn't guaranteed to win the election.
 */
export async function varyLeader(
  story: KvStory,
  group: ReplicaGroup,
  hasRecovered: boolean,
): Promise<void> {
  const formerLeaders = story.followers().filter((id) => story.proposers.has(id));
  const [node] = hasRecovered ? group.servers : story.dice.shuffled(formerLeaders);
  if (node === undefined || story.isLeader(node)) return;
  if (!hasRecovered) {
    if (!story.vary('former leader', [false, true])) return;
    await write(story, group, 1);
    await waitForCatchUp(story, group.servers);
  }
  await story.sleep(ROUND_TRIP);
  const end = story.world.beginFault({ kind: 'timeout', node });
  await story.sleep(ROUND_TRIP);
  end();
  await story.waitForLeader();
}
