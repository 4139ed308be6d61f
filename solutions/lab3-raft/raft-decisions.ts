/**
 * The rules in Figures 2 and 13 of the Raft paper, as a table of pure functions. The server calls
 * them through this table, so you can swap in a wrong version and see what breaks.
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
  matches, // The log consistency check of AppendEntries.
  merged, // The log after receiving entries.
  followerCommit,
  conflictHint,
  afterSuccess, // A follower's progress after it accepts entries.
  afterRefusal, // A follower's progress after it rejects them.
  majorityIndex,
  mayCommit,
  besideSnapshot, // The log that remains after receiving a snapshot.
  isNews: isNewSnapshot, // Whether a snapshot goes beyond the committed entries.
};

export type Decisions = typeof raftDecisions;
