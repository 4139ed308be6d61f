/**
 * The rules in Figures 2 and 13 of the Raft paper, as a table of pure functions. The server calls
 * them through this table, so you can swap in a wrong version and see what breaks.
 */
import { besideSnapshot, isNewSnapshot } from './snapshots.ts';
import {
  advanceProgress,
  conflictHint,
  followerCommit,
  majorityIndex,
  matches,
  mayCommit,
  merged,
  rewindProgress,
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
  advanceProgress,
  rewindProgress,
  majorityIndex,
  mayCommit,
  besideSnapshot, // The log that remains after receiving a snapshot.
  isNewSnapshot,
};

export type Decisions = typeof raftDecisions;
