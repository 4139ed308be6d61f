/**
 * The rules in Figures 2 and 13 of the Raft paper, as a table of pure functions. The server calls
 * them through this table, so you can swap in a wrong version and see what breaks. `matches` is the
 * log consistency check, `merged` and `besideSnapshot` return the log after new entries or a
 * snapshot, and `afterSuccess` and `afterRefusal` return a follower's progress after its reply.
 */
import { besideSnapshot, isNewSnapshot } from './snapshots.ts';
import {
  afterRefusal,
  afterSuccess,
  conflictHint,
  followerCommit,
  majorityIndex,
  matches,
  mayCommit,
  merged,
} from './replication.ts';
import { isMajority, isUpToDate, mayGrantVote } from './votes.ts';

export const raftDecisions = {
  isUpToDate,
  mayGrantVote,
  isMajority,
  matches,
  merged,
  followerCommit,
  conflictHint,
  afterSuccess,
  afterRefusal,
  majorityIndex,
  mayCommit,
  besideSnapshot,
  isNews: isNewSnapshot,
};

export type Decisions = typeof raftDecisions;
