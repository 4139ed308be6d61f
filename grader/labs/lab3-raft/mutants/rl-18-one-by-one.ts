import { defineMutant } from '#kit/mutant';
import { raftDecisions } from '../../../../solutions/lab3-raft/raft-decisions.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A follower refuses without a hint, so the leader goes back one entry at a time.',
  killers: ['3b-back-up'],
  rule: 'few-round-trips',
});

export const start = startWithDecisions({ ...raftDecisions, conflictHint: () => ({}) });
