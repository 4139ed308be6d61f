/** Part D. Decides which log entries to keep when a snapshot is installed. */
import { todo } from '#harness';
import type { Log } from './log.ts';
import type { Snapshot } from './types.ts';

/**
 * D2. Returns the log to keep alongside `snapshot` (Figure 13, InstallSnapshot 6 and 7). If the log
 * contains the snapshot's last entry, with the same index and term, keep the entries after it. A
 * log that already starts after the snapshot is unchanged.
 */
export function besideSnapshot(log: Log, snapshot: Omit<Snapshot, 'data'>): Log {
  void [log, snapshot];
  return todo('D2');
}
