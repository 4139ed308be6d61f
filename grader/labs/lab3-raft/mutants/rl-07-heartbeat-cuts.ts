import { defineMutant } from '#kit/mutant';
import type { Entry, Index } from '../../../../labs/lab3-raft/types.ts';
import { raftDecisions } from '../../../../solutions/lab3-raft/raft-decisions.ts';
import { cutFrom, lastIndex, type Log } from '../../../../solutions/lab3-raft/log.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A follower removes everything after the `prevLogIndex` of a heartbeat.',
  killers: ['3b-overtaken'],
  rule: 'truncate-on-conflict',
});

function cutOrMerged(log: Log, prevLogIndex: Index, entries: readonly Entry[]): Log {
  if (entries.length > 0) return raftDecisions.merged(log, prevLogIndex, entries);
  return prevLogIndex < lastIndex(log) ? cutFrom(log, prevLogIndex + 1) : log;
}

export const start = startWithDecisions({ ...raftDecisions, merged: cutOrMerged });
