/** Helpers that inspect the servers' durable state, which is what would survive a crash. */
import type { DatagramFilter, NodeId, Plain } from '#harness';
import type { Index, LogCell, Snapshot } from '../../../../labs/lab3-raft/types.ts';
import { diskAfterSave, EMPTY_DISK, type Position } from '../rules/facts/server-disk.ts';
import type { RaftStory } from './raft-story.ts';

function readCell<T>({ world }: RaftStory, id: NodeId, name: string): Partial<T> {
  const value: Plain = world.cellsOnDisk(id)[name] ?? null;
  return (typeof value === 'object' ? (value ?? {}) : {}) as Partial<T>;
}

/** The last index in a server's saved log, or 0 if there is none. */
export function lastIndexOnDisk(story: RaftStory, id: NodeId): Index {
  const { lastIncludedIndex = 0, entries = [] } = readCell<LogCell>(story, id, 'log');
  return lastIncludedIndex + entries.length;
}

/** The last log position that a restart would recover. The snapshot may be ahead of the log. */
export const lastPositionOnDisk = ({ world }: RaftStory, id: NodeId): Position =>
  diskAfterSave(EMPTY_DISK, world.cellsOnDisk(id)).view.lastPosition;

/** Whether a server's saved log contains `command`. */
export function hasCommandOnDisk(story: RaftStory, id: NodeId, command: string): boolean {
  const { entries = [] } = readCell<LogCell>(story, id, 'log');
  return entries.some((entry) => entry.command === command);
}

/**
 * Proposes a new command to `holders[0]`, and returns it. Messages that match `lost` are dropped
 * until every server in `holders` has saved the command, or for up to 500 ms after the proposal.
 */
export async function proposeOnlyTo(
  story: RaftStory,
  holders: readonly [NodeId, ...NodeId[]],
  lost: DatagramFilter,
): Promise<string> {
  const [dropping, command] = [story.nemesis.drop(lost), story.nextCommand()];
  await story.propose(holders[0], command);
  await story.until(() => holders.every((id) => hasCommandOnDisk(story, id, command)), 500);
  dropping.lift();
  return command;
}

/** The last index that a server's saved snapshot covers, or 0 if there is none. */
export function snapshotIndexOnDisk(story: RaftStory, id: NodeId): Index {
  return readCell<Snapshot>(story, id, 'snapshot').lastIncludedIndex ?? 0;
}
