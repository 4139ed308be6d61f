import { defineMutant } from '#kit/mutant';
import { raftDecisions } from '../../../../solutions/lab3-raft/raft-decisions.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A voter refuses a second request from the candidate that it has voted for.',
  killers: ['3a-one-vote'],
  rule: 'grants-vote',
});

export const start = startWithDecisions({
  ...raftDecisions,
  mayGrantVote: ({ currentTerm, votedFor }, { term }) => term === currentTerm && votedFor === null,
});
