import { defineMutant } from '#kit/mutant';
import { raftDecisions } from '../../../../solutions/lab3-raft/raft-decisions.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server votes for every candidate in its current term.',
  killers: ['3a-one-vote', '3a-swarm'],
  rule: 'one-vote',
});

export const start = startWithDecisions({
  ...raftDecisions,
  mayGrantVote: ({ currentTerm }, { term }) => term === currentTerm,
});
