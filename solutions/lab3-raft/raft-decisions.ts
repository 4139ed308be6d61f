/**
 * The decision functions of Figures 2 and 13, in one table. The server calls them through this
 * table, so you can swap in a wrong version and see what breaks.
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
