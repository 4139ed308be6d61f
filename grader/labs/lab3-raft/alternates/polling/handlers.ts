/** The handlers only change the shared state. The loops notice that when they next wake up. */
import type {
  AppendEntriesArgs,
  AppendEntriesReply,
  InstallSnapshotArgs,
  InstallSnapshotReply,
  RequestVoteArgs,
  RequestVoteReply,
  Term,
} from '../../../../../labs/lab3-raft/types.ts';
import type { State } from './state.ts';

export function onRequestVote(rf: State, args: RequestVoteArgs): RequestVoteReply {
  rf.observeTerm(args.term);
  const isUpToDate =
    args.lastLogTerm > rf.lastTerm ||
    (args.lastLogTerm === rf.lastTerm && args.lastLogIndex >= rf.lastIndex);
  const isFree = rf.votedFor === null || rf.votedFor === args.candidateId;
  const voteGranted = args.term === rf.currentTerm && isFree && isUpToDate;
  if (voteGranted) {
    rf.saveVote(args.term, args.candidateId);
    rf.resetElectionTimer();
  }
  return { term: rf.currentTerm, voteGranted };
}

/** Follows the sender of a request, unless its term is out of date. */
function acceptLeader(rf: State, term: Term): boolean {
  rf.observeTerm(term);
  if (term < rf.currentTerm) return false;
  rf.role = 'follower';
  rf.resetElectionTimer();
  return true;
}

export function onAppendEntries(rf: State, args: AppendEntriesArgs): AppendEntriesReply {
  if (!acceptLeader(rf, args.term)) return { term: rf.currentTerm, success: false };
  const { term, prevLogIndex, prevLogTerm, entries, leaderCommit } = args;
  const base = rf.log.lastIncludedIndex;

  if (prevLogIndex > rf.lastIndex) return { term, success: false, conflictIndex: rf.lastIndex + 1 };
  const ownTerm = rf.termAt(prevLogIndex);
  if (prevLogIndex >= base && ownTerm !== prevLogTerm) {
    let conflictIndex = prevLogIndex;
    while (conflictIndex - 1 > base && rf.termAt(conflictIndex - 1) === ownTerm) conflictIndex--;
    return { term, success: false, conflictIndex };
  }

  const firstNew = entries.findIndex((entry, i) => {
    const index = prevLogIndex + 1 + i;
    return index > base && rf.termAt(index) !== entry.term;
  });
  if (firstNew >= 0) rf.saveEntries(prevLogIndex + firstNew, entries.slice(firstNew));

  const lastNew = prevLogIndex + entries.length;
  rf.commitIndex = Math.max(rf.commitIndex, Math.min(leaderCommit, lastNew));
  return { term, success: true };
}

export function onInstallSnapshot(rf: State, args: InstallSnapshotArgs): InstallSnapshotReply {
  const { term, lastIncludedIndex, lastIncludedTerm, data } = args;
  if (acceptLeader(rf, term) && lastIncludedIndex > rf.commitIndex) {
    rf.pendingSnapshot = { lastIncludedIndex, lastIncludedTerm, data };
    rf.saveSnapshot(rf.pendingSnapshot);
    rf.commitIndex = lastIncludedIndex;
  }
  return { term: rf.currentTerm };
}
