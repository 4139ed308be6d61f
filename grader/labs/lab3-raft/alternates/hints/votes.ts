/** Part A. Pure functions that decide when to grant a vote and when an election is won. */
import type { NodeId } from '#harness';
import type { Index, RequestVoteArgs, Term } from '../../../../../labs/lab3-raft/types.ts';

/** The index and term of a log's last entry. Voters compare logs by these two values. */
export type LogEnd = { lastLogIndex: Index; lastLogTerm: Term };

/** A voter's term and vote, after it has adopted the candidate's term if that is newer. */
export type Ballot = { currentTerm: Term; votedFor: NodeId | null };

/** A1. Whether the candidate's log is at least as up-to-date as the voter's own (§5.4.1). */
export function isUpToDate(candidate: LogEnd, own: LogEnd): boolean {
  if (candidate.lastLogTerm !== own.lastLogTerm) return candidate.lastLogTerm > own.lastLogTerm;
  return candidate.lastLogIndex >= own.lastLogIndex;
}

/** A1. Whether the terms and any earlier vote allow this vote (Figure 2). Ignores the logs. */
export function mayGrantVote(ballot: Ballot, args: RequestVoteArgs): boolean {
  if (args.term !== ballot.currentTerm) return false;
  return ballot.votedFor === null || ballot.votedFor === args.candidateId;
}

/** A2. Whether `count` votes are a majority in a cluster of `servers` servers (§5.2). */
export function isMajority(count: number, servers: number): boolean {
  return count > servers / 2;
}
