/**
 * Parts B and D. The log as plain data. All indexes are absolute. Keep the conversion from indexes
 * to positions in `entries` in this file, so that little else has to change when part D discards a
 * prefix of the log.
 */
import type { Entry, Index, LogCell, Term } from '../../../../../labs/lab3-raft/types.ts';

export type Log = LogCell;

export const emptyLog: Log = { lastIncludedIndex: 0, lastIncludedTerm: 0, entries: [] };

/** Given, because part A needs it. The last index of an empty log is 0. */
export const lastIndex = (log: Log): Index => log.lastIncludedIndex + log.entries.length;

/** Given. The term of the last entry, or of the snapshot if no entry follows it. */
export const lastTerm = (log: Log): Term => log.entries.at(-1)?.term ?? log.lastIncludedTerm;

/** Where the entry at `index` is in `log.entries`. */
const position = (log: Log, index: Index): number => index - log.lastIncludedIndex - 1;

/** B1. The entry at `index`, or undefined if the log doesn't contain it. */
export function entryAt(log: Log, index: Index): Entry | undefined {
  return log.entries[position(log, index)];
}

/** B1. The term of the entry at `index`, or undefined if it is unknown. Index 0 has term 0. */
export function termAt(log: Log, index: Index): Term | undefined {
  return index === log.lastIncludedIndex ? log.lastIncludedTerm : entryAt(log, index)?.term;
}

/** B1. Returns a new log with `entries` appended. Don't modify `log`, which may be frozen. */
export function append(log: Log, entries: readonly Entry[]): Log {
  return { ...log, entries: [...log.entries, ...entries] };
}

/** B1. Returns a new log with only the entries before `index`. */
export function cutFrom(log: Log, index: Index): Log {
  return { ...log, entries: log.entries.slice(0, position(log, index)) };
}

/** B2. Returns up to `most` entries, starting at `index`. */
export function entriesFrom(log: Log, index: Index, most: number): readonly Entry[] {
  const start = position(log, index);
  return log.entries.slice(start, start + most);
}

/** D1. Returns a new log with only the entries after `index`, which must be in the log. */
export function compact(log: Log, index: Index): Log {
  const lastIncludedTerm = termAt(log, index);
  if (lastIncludedTerm === undefined) throw new Error('the index is outside the log');
  const entries = log.entries.slice(position(log, index + 1));
  return { lastIncludedIndex: index, lastIncludedTerm, entries };
}
