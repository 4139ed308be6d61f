/** Part D. Decides which log entries to keep when a snapshot is installed. */
import { compact, termAt, type Log } from './log.ts';
import type { Snapshot } from '../../../../../labs/lab3-raft/types.ts';

/**
 * D2. Returns the log to keep alongside `snapshot` (Figure 13, InstallSnapshot 6 and 7). If the log
 * contains the snapshot's last entry, with the same index and term, keep the entries after it. A
 * log that already starts after the snapshot is unchanged.
 */
export function besideSnapshot(log: Log, snapshot: Omit<Snapshot, 'data'>): Log {
  const { lastIncludedIndex, lastIncludedTerm } = snapshot;
  if (lastIncludedIndex <= log.lastIncludedIndex) return log;
  if (termAt(log, lastIncludedIndex) === lastIncludedTerm) return compact(log, lastIncludedIndex);
  return { lastIncludedIndex, lastIncludedTerm, entries: [] };
}
