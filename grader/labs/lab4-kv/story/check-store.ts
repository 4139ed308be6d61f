/**
 * The stages of the final check, some of which Lab 5 reuses. These functions only send requests.
 * The rules check whether the replies are correct.
 */
import type { Millis, NodeId } from '#harness';
import type { Key, Operation } from '../../../../labs/lab4-kv/types.ts';
import { MAX_REPLICA_STALL } from '../rules/progress/catch-up-rule.ts';
import { MAX_UNKNOWN_CALLS } from '../rules/progress/recovery-rules.ts';
import { MAX_REPLY_TIME, type KvStory } from './kv-story.ts';
import { unlessCrashed, varyOperation } from './wide-traffic.ts';

type StoreCheck = {
  /** The keys to read. */
  readonly keys: readonly Key[];
  /** The key to write and read back. */
  readonly newKey: Key;
  /** The servers, in the order in which to try them. */
  readonly listServers: () => readonly NodeId[];
  /** Whether the scenario's step requires clerks. */
  readonly hasClerks: boolean;
  /** Whether the step requires duplicate detection. If not, the check uses clerks only to read. */
  readonly hasSessions: boolean;
};

/**
 * How long to keep retrying a request. A liveness rule normally fails the run sooner, so this limit
 * is only reached if the scenario has left a permanent fault.
 */
const MAX_RETRY_TIME: Millis = 60_000;
const MAX_CATCH_UP_TIME: Millis = 3000;
const CONCURRENT_READS = 8;
/** Limits how many clerks the final check calls, since some clients have hundreds. */
const MAX_CLERKS_PER_CLIENT = 2;

/** Ends all faults for good, and waits for pending calls and requests. */
export async function endFaults(story: KvStory): Promise<void> {
  story.nemesis.stop();
  await story.waitForTraffic();
  await story.waitForCalls();
  // Wait before sending more requests: a new log entry could unblock a stuck one and hide the bug.
  await story.waitForReplies();
}

function findClient(story: KvStory): NodeId {
  if (story.clientIds.length === 0) story.startClients(['c1'], 0);
  return story.clientIds.find((id) => story.isUp(id)) ?? story.clientIds[0] ?? 'c1';
}

/**
 * Tries the servers in turn until one replies `ok`, and returns false on timeout. The requests have
 * no session, so they work without a clerk, and each attempt must write a fresh value.
 */
export async function askUntilAnswered(
  story: KvStory,
  listServers: () => readonly NodeId[],
  createOperation: () => Operation,
): Promise<boolean> {
  const deadline = story.now() + MAX_RETRY_TIME;
  for (let pause = 50; story.now() < deadline; pause = Math.min(2 * pause, 1000)) {
    for (const server of listServers()) {
      const client = findClient(story);
      const reply = await unlessCrashed(story, client, () =>
        story.ask(client, server, createOperation(), MAX_REPLY_TIME),
      );
      if (reply?.status === 'ok') return true;
    }
    await story.sleep(pause);
  }
  story.markUnfinished('a request was never executed');
  return false;
}

/** Writes a fresh value with `askUntilAnswered`. */
export const putUntilAnswered = (
  story: KvStory,
  listServers: () => readonly NodeId[],
  key: Key,
): Promise<boolean> =>
  askUntilAnswered(story, listServers, () => ({ op: 'put', key, value: story.nextValue() }));

async function readKeys(
  story: KvStory,
  keys: readonly Key[],
  { listServers }: StoreCheck,
): Promise<boolean> {
  const read = (key: Key): Promise<boolean> =>
    askUntilAnswered(story, listServers, () => ({ op: 'get', key }));
  for (let i = 0; i < keys.length; i += CONCURRENT_READS) {
    const results = await Promise.all(keys.slice(i, i + CONCURRENT_READS).map(read));
    if (results.includes(false)) return false;
  }
  return true;
}

/**
 * Completes a call from each client that has a clerk. Prefers clerks whose last call failed, to
 * check that they have recovered.
 */
async function callClerks(story: KvStory, { newKey, hasSessions }: StoreCheck): Promise<void> {
  for (const [i, client] of story.clientIds.entries()) {
    const failed = story.listFailedCalls(client).slice(0, MAX_CLERKS_PER_CLIENT);
    const fresh = story.hasClerk(client) ? [{ clerk: 0, key: newKey }] : [];
    for (const { clerk, key } of failed.length > 0 ? failed : fresh)
      for (let tries = 0; tries < MAX_UNKNOWN_CALLS; tries++) {
        const operation: Operation =
          hasSessions && key === newKey ? varyOperation(story, key, null, i) : { op: 'get', key };
        const call = () => story.call(client, operation, { clerk });
        if ((await unlessCrashed(story, client, call))?.status === 'ok') break;
      }
  }
}

/**
 * Waits until the running servers have applied everything that any of them has applied so far.
 * Returns false on timeout.
 */
export function waitForCatchUp(story: KvStory, servers: readonly NodeId[]): Promise<boolean> {
  const index = Math.max(...servers.map((id) => story.lastApplied(id)));
  const isCurrent = (id: NodeId): boolean => !story.isUp(id) || story.lastApplied(id) >= index;
  return story.until(() => servers.every(isCurrent), MAX_CATCH_UP_TIME);
}

/**
 * Reads every key, writes a new one, calls the clerks if the step requires them, and compares the
 * replicas.
 */
export async function checkStore(story: KvStory, check: StoreCheck): Promise<void> {
  const { keys, newKey, listServers, hasClerks } = check;
  if (!(await readKeys(story, keys, check))) return;
  if (!(await putUntilAnswered(story, listServers, newKey))) return;
  if (hasClerks) await callClerks(story, check);
  if (!(await readKeys(story, [newKey], check))) return;
  await story.waitForCalls();
  await story.waitForReplies();
  await requireCatchUp(story, listServers(), newKey);
  await story.compareCopies();
}

/**
 * Waits for a group's servers to catch up, because `replicas-agree` only compares servers that have
 * applied the same entries. While one is behind, reads `key` from all of them, so that
 * `replicas-catch-up` can tell a stuck server from a slow one.
 * @param key a key that the group serves, or undefined if it has no data to compare
 */
export async function requireCatchUp(
  story: KvStory,
  servers: readonly NodeId[],
  key: Key | undefined,
): Promise<void> {
  const index = Math.max(...servers.map((id) => story.lastApplied(id)));
  const deadline = story.now() + 3 * MAX_REPLICA_STALL;
  while (!(await waitForCatchUp(story, servers)) && key !== undefined) {
    const running = servers.filter((id) => story.isUp(id));
    const behind = running.find((id) => story.lastApplied(id) < index);
    if (behind === undefined) return;
    const hasFault = story.world.faultsInForce.some(({ kind }) => kind !== 'crash');
    if (hasFault || story.now() > deadline)
      return story.markUnfinished(`${behind} didn't catch up with the other replicas`);
    for (const id of running)
      await story.ask(findClient(story), id, { op: 'get', key }, MAX_REPLY_TIME);
  }
}
