import { defineMutant } from '#kit/mutant';
import { raftDecisions } from '../../../../solutions/lab3-raft/raft-decisions.ts';
import { lastIndex } from '../../../../solutions/lab3-raft/log.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A follower whose log is too short rejects entries without a conflict hint.',
  killers: ['3b-back-up'],
  rule: 'few-round-trips',
});

export const start = startWithDecisions({
  ...raftDecisions,
  conflictHint: (log, prevLogIndex) =>
    prevLogIndex > lastIndex(log) ? {} : raftDecisions.conflictHint(log, prevLogIndex),
});
