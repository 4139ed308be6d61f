/**
 * Parts B and D. The log as plain data. All indexes are absolute. Keep the conversion from indexes
 * to positions in `entries` in this file, so that little else has to change when part D discards a
 * prefix of the log.
 */
import { todo } from '#harness';
import type { Entry, Index, LogCell, Term } from './types.ts';

export type Log = LogCell;

export const emptyLog: Log = { lastIncludedIndex: 0, lastIncludedTerm: 0, entries: [] };

/** Given, because part A needs it. The last index of an empty log is 0. */
export const lastIndex = (log: Log): Index => log.lastIncludedIndex + log.entries.length;

/** Given. The term of the last entry, or of the snapshot if no entry follows it. */
export const lastTerm = (log: Log): Term => log.entries.at(-1)?.term ?? log.lastIncludedTerm;

// TODO D1: `entries` now starts after the snapshot. Which functions below need to change?

/** B1. The entry at `index`, or undefined if the log doesn't contain it. */
export function entryAt(log: Log, index: Index): Entry | undefined {
  return todo('B1');
}

/** B1. The term of the entry at `index`, or undefined if it is unknown. Index 0 has term 0. */
export function termAt(log: Log, index: Index): Term | undefined {
  return todo('B1');
}

/** B1. Returns a new log with `entries` appended. Don't modify `log`, which may be frozen. */
export function append(log: Log, entries: readonly Entry[]): Log {
  return todo('B1');
}

/** B1. Returns a new log with only the entries before `index`. */
export function cutFrom(log: Log, index: Index): Log {
  return todo('B1');
}

/** B2. Returns up to `most` entries, starting at `index`. */
export function entriesFrom(log: Log, index: Index, most: number): readonly Entry[] {
  return todo('B2');
}

/** D1. Returns a new log with only the entries after `index`, which must be in the log. */
export function compact(log: Log, index: Index): Log {
  return todo('D1');
}
