import { defineMutant } from '#kit/mutant';
import type { Entry, Index } from '../../../../labs/lab3-raft/types.ts';
import { raftDecisions } from '../../../../solutions/lab3-raft/raft-decisions.ts';
import { append, cutFrom, type Log } from '../../../../solutions/lab3-raft/log.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A follower removes everything after `prevLogIndex` before it appends new entries.',
  killers: ['3b-overtaken'],
  rule: 'truncate-on-conflict',
});

function replaced(log: Log, prevLogIndex: Index, entries: readonly Entry[]): Log {
  if (entries.length === 0) return log;
  const covered = Math.max(0, log.lastIncludedIndex - prevLogIndex);
  return append(cutFrom(log, prevLogIndex + 1), entries.slice(covered));
}

export const start = startWithDecisions({ ...raftDecisions, merged: replaced });
