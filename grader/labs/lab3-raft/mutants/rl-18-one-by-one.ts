import { defineMutant } from '#kit/mutant';
import { raftDecisions } from '../../../../solutions/lab3-raft/raft-decisions.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'A follower rejects entries without a conflict hint, so the leader backs up one entry at ' +
    'a time.',
  killers: ['3b-back-up'],
  rule: 'few-round-trips',
});

export const start = startWithDecisions({ ...raftDecisions, conflictHint: () => ({}) });
