/** Pure functions that decide when to grant a vote and when an election is won. */
import type { NodeId } from '#harness';
import type { Index, RequestVoteArgs, Term } from '../../labs/lab3-raft/types.ts';

/** The index and term of a log's last entry. Voters compare logs by these two values. */
export type LogEnd = { lastLogIndex: Index; lastLogTerm: Term };

/** A voter's term and vote, after it has adopted the candidate's term. */
export type Ballot = { currentTerm: Term; votedFor: NodeId | null };

/**
 * "If the logs have last entries with different terms, then the log with the later term is more
 * up-to-date. If the logs end with the same term, then whichever log is longer is more up-to-date"
 * (§5.4.1). An equal log is good enough.
 */
export function isUpToDate(candidate: LogEnd, own: LogEnd): boolean {
  if (candidate.lastLogTerm !== own.lastLogTerm) return candidate.lastLogTerm > own.lastLogTerm;
  return candidate.lastLogIndex >= own.lastLogIndex;
}

/** "If votedFor is null or candidateId, … grant vote" (Figure 2, RequestVote 1 and 2). */
export function mayGrantVote(
  { currentTerm, votedFor }: Ballot,
  { term, candidateId }: RequestVoteArgs,
): boolean {
  return term === currentTerm && (votedFor === null || votedFor === candidateId);
}

/** "Votes from a majority of the servers in the full cluster" (§5.2). */
export const isMajority = (count: number, servers: number): boolean => count > servers / 2;
