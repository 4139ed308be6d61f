/** What the disks of a cluster hold: what a crash at this instant would leave. */
import type { DatagramFilter, NodeId, Plain } from '#harness';
import type { Index, LogCell, Snapshot } from '../../../../labs/lab3-raft/types.ts';
import { diskAfterSave, EMPTY_DISK, type Position } from '../rules/facts/server-disk.ts';
import type { RaftStory } from './raft-story.ts';

function readCell<T>({ world }: RaftStory, id: NodeId, name: string): Partial<T> {
  const value: Plain = world.cellsOnDisk(id)[name] ?? null;
  return (typeof value === 'object' ? (value ?? {}) : {}) as Partial<T>;
}

/** The last index that a log on disk has; 0 if it has none. */
export function lastIndexOnDisk(story: RaftStory, id: NodeId): Index {
  const { lastIncludedIndex = 0, entries = [] } = readCell<LogCell>(story, id, 'log');
  return lastIncludedIndex + entries.length;
}

/** The last entry that a new life would have. The snapshot may be ahead of the log. */
export const lastPositionOnDisk = ({ world }: RaftStory, id: NodeId): Position =>
  diskAfterSave(EMPTY_DISK, world.cellsOnDisk(id)).view.lastPosition;

/** Whether the log on a disk has an entry with this command. */
export function hasCommandOnDisk(story: RaftStory, id: NodeId, command: string): boolean {
  const { entries = [] } = readCell<LogCell>(story, id, 'log');
  return entries.some((entry) => entry.command === command);
}

/** Proposes a command to the first of `holders`, and drops `lost` until they all have saved it. */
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

/** How far the snapshot on a disk goes; 0 if there is none. */
export function snapshotIndexOnDisk(story: RaftStory, id: NodeId): Index {
  return readCell<Snapshot>(story, id, 'snapshot').lastIncludedIndex ?? 0;
}
