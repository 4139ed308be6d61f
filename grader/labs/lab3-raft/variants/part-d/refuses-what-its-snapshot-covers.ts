import { startWith } from '../../../../../labs/lab3-raft/node.ts';
import { raftDecisions } from '../../../../../solutions/lab3-raft/raft-decisions.ts';
import { lastIndex, termAt } from '../../../../../solutions/lab3-raft/log.ts';
import { RaftServer } from '../../../../../solutions/lab3-raft/raft.ts';

/**
 * Follows Figure 2 to the letter: a follower rejects a request whose previous entry was compacted.
 * The conflict hint points to the start of the follower's log, so it can move `nextIndex` forward.
 */
const literal: typeof raftDecisions = {
  ...raftDecisions,
  matches: (log, { prevLogIndex, prevLogTerm }) => termAt(log, prevLogIndex) === prevLogTerm,
  conflictHint: (log, prevLogIndex) =>
    prevLogIndex < log.lastIncludedIndex
      ? { conflictIndex: log.lastIncludedIndex + 1 }
      : raftDecisions.conflictHint(log, prevLogIndex),
  rewindProgress(log, progress, prevLogIndex, hint) {
    const { conflictTerm, conflictIndex = 0 } = hint;
    const isForward = conflictTerm === undefined && conflictIndex > prevLogIndex + 1;
    if (!isForward) return raftDecisions.rewindProgress(log, progress, prevLogIndex, hint);
    const nextIndex = Math.min(conflictIndex, lastIndex(log) + 1);
    return { ...progress, nextIndex: Math.max(nextIndex, progress.nextIndex) };
  },
};

export const start = startWith({
  createRaft: (env, servers, machine) => new RaftServer(env, servers, machine, literal).start(),
});
