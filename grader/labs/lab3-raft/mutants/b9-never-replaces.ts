import { defineMutant } from '#kit/mutant';
import { raftDecisions } from '../../../../solutions/lab3-raft/raft-decisions.ts';
import { append, lastIndex } from '../../../../solutions/lab3-raft/log.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'A follower never replaces a conflicting entry, and only appends entries beyond the end ' +
    'of its log.',
  killers: ['3b-conflict'],
  rule: 'ack-durable',
});

const added: typeof raftDecisions.merged = (log, prevLogIndex, entries) => {
  const fresh = entries.slice(Math.max(0, lastIndex(log) - prevLogIndex));
  return fresh.length === 0 ? log : append(log, fresh);
};

export const start = startWithDecisions({ ...raftDecisions, merged: added });
