/**
 * Waits for what a program must do within the assignment's limits. Use these instead of a timeout
 * of your own, because a correct program may commit and apply from loops that poll.
 */
import type { Millis, NodeId } from '#harness';
import type { Index } from '../../../../labs/lab3-raft/types.ts';
import { formatMs, joinNames } from '../../../kit/values.ts';
import { HEARTBEAT_INTERVAL, MAX_TIME_TO_APPLY } from '../rules/wire/wire.ts';
import { snapshotIndexOnDisk } from './disks.ts';
import type { RaftStory } from './raft-story.ts';

/** Slightly longer than the limit for applying a command, so that a rule reports a delay first. */
export const APPLY_TIMEOUT: Millis = MAX_TIME_TO_APPLY + 100;

function describeApply(what: string | Index, servers: readonly NodeId[]): string {
  const entry = typeof what === 'number' ? `entry ${what}` : 'a command';
  return `${joinNames(servers)} to apply ${entry} (step B3 allows ${formatMs(MAX_TIME_TO_APPLY)})`;
}

/**
 * Waits as long as step B3 allows for the servers `on` to apply a command or an index. The default
 * is all running servers. Returns false on timeout, or if there is nothing to wait for.
 */
export function waitForApply(
  story: RaftStory,
  what: string | Index | undefined,
  on?: readonly NodeId[],
): Promise<boolean> {
  if (what === undefined) return Promise.resolve(false);
  const timeout = story.allowForSlowClocks(APPLY_TIMEOUT);
  const description = describeApply(what, on ?? story.serversUp());
  return story.until(() => story.isApplied(what, on), timeout, description);
}

/** Waits for a server to save a snapshot that covers `index`. Returns false on timeout. */
export const waitForSnapshot = (story: RaftStory, id: NodeId, index: Index): Promise<boolean> =>
  story.until(
    () => snapshotIndexOnDisk(story, id) >= index,
    story.allowForSlowClocks(APPLY_TIMEOUT),
    `${id} to save a snapshot up to entry ${index}`,
  );

/**
 * Calls `sendHeartbeat` in every heartbeat interval until `waiting` resolves, so that the followers
 * of a scripted leader start no election in the meantime.
 */
export function keepLeading<T>(
  story: RaftStory,
  waiting: Promise<T>,
  sendHeartbeat: () => void,
): Promise<T> {
  let isOver = false;
  void waiting.then(() => (isOver = true));
  const repeat = async (): Promise<void> => {
    await story.sleep(HEARTBEAT_INTERVAL);
    if (isOver) return;
    sendHeartbeat();
    return repeat();
  };
  void repeat();
  return waiting;
}
