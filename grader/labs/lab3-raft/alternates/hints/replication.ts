/** Part B. Pure functions for how a follower handles entries and a leader handles replies. */
import { append, cutFrom, entryAt, lastIndex, termAt, type Log } from './log.ts';
import type {
  AppendEntriesArgs,
  AppendEntriesReply,
  Entry,
  Index,
  Term,
} from '../../../../../labs/lab3-raft/types.ts';

// ---- The follower ----

/** B1. Whether the log has prevLogTerm at prevLogIndex (Figure 2, AppendEntries 2). */
export function matches(
  log: Log,
  previous: Pick<AppendEntriesArgs, 'prevLogIndex' | 'prevLogTerm'>,
): boolean {
  // Compacted entries are committed, so the leader has the same ones.
  if (previous.prevLogIndex < log.lastIncludedIndex) return true;
  return termAt(log, previous.prevLogIndex) === previous.prevLogTerm;
}

/**
 * B1. Returns the log with `entries` merged in after prevLogIndex (AppendEntries 3 and 4). Truncate
 * only on a conflict: a delayed message may end before the log does.
 */
export function merged(log: Log, prevLogIndex: Index, entries: readonly Entry[]): Log {
  for (const [offset, entry] of entries.entries()) {
    const index = prevLogIndex + 1 + offset;
    if (index <= log.lastIncludedIndex) continue;
    if (termAt(log, index) !== entry.term) {
      return append(cutFrom(log, index), entries.slice(offset));
    }
  }
  return log;
}

/** B3. The follower's new commitIndex after it accepts a request (AppendEntries 5). */
export function followerCommit(commitIndex: Index, leaderCommit: Index, lastNew: Index): Index {
  return Math.max(commitIndex, Math.min(leaderCommit, lastNew));
}

// ---- The leader. You design its per-follower state and how replies update it. ----

/** B3. The highest index stored on a majority, given one match index per server. */
export function majorityIndex(matchIndexes: readonly Index[]): Index {
  const descending = matchIndexes.toSorted((a, b) => b - a);
  return descending[Math.floor(descending.length / 2)] ?? 0;
}

/** B3. Whether counting replicas is enough to commit this entry (§5.4.2, Figure 8). */
export function mayCommit(log: Log, index: Index, currentTerm: Term): boolean {
  return termAt(log, index) === currentTerm;
}

// ---- Fast backtracking ----

type ConflictHint = Pick<AppendEntriesReply, 'conflictTerm' | 'conflictIndex'>;

/** B4. What a follower says about its log when the consistency check fails (end of §5.3). */
export function conflictHint(log: Log, prevLogIndex: Index): ConflictHint {
  const conflictTerm = termAt(log, prevLogIndex);
  if (conflictTerm === undefined) return { conflictIndex: lastIndex(log) + 1 };
  let conflictIndex = prevLogIndex;
  while (entryAt(log, conflictIndex - 1)?.term === conflictTerm) conflictIndex -= 1;
  return { conflictTerm, conflictIndex };
}

/** B4. The leader's next guess after a rejection. It is at most the rejected `prevLogIndex`. */
export function indexFromHint(log: Log, prevLogIndex: Index, hint: ConflictHint): Index {
  if (hint.conflictTerm !== undefined) {
    for (let index = prevLogIndex - 1; index > 0; index -= 1) {
      if (termAt(log, index) === hint.conflictTerm) return index + 1;
    }
  }
  return Math.min(hint.conflictIndex ?? prevLogIndex, prevLogIndex);
}
