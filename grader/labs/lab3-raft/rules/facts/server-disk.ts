/** Models a server's persistent state, and compares successive versions of its log. */
import type { NodeId, Plain } from '#harness';
import type { Entry, Index, LogCell, Snapshot, Term } from '../../../../../labs/lab3-raft/types.ts';
import { isDeepEqual } from '../../../../kit/values.ts';

/** An entry's index and term. By the Log Matching property, these identify the entry. */
export type Position = { readonly index: Index; readonly term: Term };

export const LOG_START: Position = { index: 0, term: 0 };

/** Whether a log ending at `one` is at least as up-to-date as one ending at `other` (§5.4.1). */
export const isUpToDate = (one: Position, other: Position): boolean =>
  one.term === other.term ? one.index >= other.index : one.term > other.term;

export const isSameEntry = (a: Entry | undefined, b: Entry | undefined): boolean =>
  a === b || (!!a && !!b && a.term === b.term && isDeepEqual(a.command, b.command));

/** A log addressed by absolute index. A snapshot covers the entries up to `base`. */
export class LogView {
  readonly base: Position;
  readonly entries: readonly Entry[];
  readonly lastIndex: Index;
  readonly lastPosition: Position;

  constructor(base: Position, entries: readonly Entry[]) {
    this.base = base;
    this.entries = entries;
    this.lastIndex = base.index + entries.length;
    this.lastPosition = { index: this.lastIndex, term: entries.at(-1)?.term ?? base.term };
  }

  entryAt(index: Index): Entry | undefined {
    return this.entries[index - this.base.index - 1];
  }

  /** Returns undefined for an index before `base` or past the end of the log. */
  termAt(index: Index): Term | undefined {
    return index === this.base.index ? this.base.term : this.entryAt(index)?.term;
  }

  /** Whether this entry is in the log, or covered by its snapshot. */
  holds({ index, term }: Position): boolean {
    return index < this.base.index || this.termAt(index) === term;
  }

  /** The position at which the log would end if it were truncated after `index`. */
  positionAt(index: Index): Position {
    const term = this.termAt(index);
    return term === undefined ? LOG_START : { index, term };
  }
}

export type ServerDisk = {
  readonly term: Term;
  readonly votedFor: NodeId | null;
  readonly log: LogCell;
  readonly snapshot: Snapshot | undefined;
  /** The log that a restarted server would recover from `log` and `snapshot`. */
  readonly view: LogView;
};

export const EMPTY_LOG: LogCell = { lastIncludedIndex: 0, lastIncludedTerm: 0, entries: [] };

export const EMPTY_DISK: ServerDisk = {
  term: 0,
  votedFor: null,
  log: EMPTY_LOG,
  snapshot: undefined,
  view: new LogView(LOG_START, []),
};

/**
 * A server may save its snapshot before its log. Recovery then trims the log to the snapshot, or
 * discards the log if it doesn't contain the snapshot's last entry.
 */
function recoverLog(log: LogCell, snapshot: Snapshot | undefined): LogView {
  const base = { index: log.lastIncludedIndex, term: log.lastIncludedTerm };
  const view = new LogView(base, log.entries);
  if (!snapshot || snapshot.lastIncludedIndex <= base.index) return view;
  const covered = { index: snapshot.lastIncludedIndex, term: snapshot.lastIncludedTerm };
  const matches = view.termAt(covered.index) === covered.term;
  return new LogView(covered, matches ? log.entries.slice(covered.index - base.index) : []);
}

/** Returns a cell's value after a save. Saving null deletes the cell. */
const readCell = <T>(saved: Plain | undefined, before: T, empty: T): T =>
  saved === undefined ? before : ((saved ?? empty) as T);

export function diskAfterSave(
  disk: ServerDisk,
  cells: { readonly [cell: string]: Plain },
): ServerDisk {
  const log = readCell<LogCell>(cells['log'], disk.log, EMPTY_LOG);
  const snapshot = readCell<Snapshot | undefined>(cells['snapshot'], disk.snapshot, undefined);
  const same = log === disk.log && snapshot === disk.snapshot;
  return {
    term: readCell(cells['currentTerm'], disk.term, 0),
    votedFor: readCell<NodeId | null>(cells['votedFor'], disk.votedFor, null),
    log,
    snapshot,
    view: same ? disk.view : recoverLog(log, snapshot),
  };
}

/** Where a log starts to differ from its previous version. */
export type LogChange = {
  /** The index of the first added or replaced entry. */
  readonly firstNew: Index | undefined;
  /** The index of the first removed or replaced entry that no snapshot covers. */
  readonly firstLost: Index | undefined;
};

export function compareLogs(before: LogView, after: LogView): LogChange {
  let index = Math.max(before.base.index, after.base.index) + 1;
  const both = Math.min(before.lastIndex, after.lastIndex);
  while (index <= both && isSameEntry(before.entryAt(index), after.entryAt(index))) index++;
  return {
    firstNew: index <= after.lastIndex ? index : undefined,
    firstLost: index <= before.lastIndex ? index : undefined,
  };
}
