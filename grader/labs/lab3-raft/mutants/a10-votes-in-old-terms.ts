import { defineMutant } from '#kit/mutant';
import { raftDecisions } from '../../../../solutions/lab3-raft/raft-decisions.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server votes for a candidate from an older term.',
  killers: ['3a-new-life'],
  rule: 'refuses-old-terms',
});

export const start = startWithDecisions({
  ...raftDecisions,
  mayGrantVote: ({ votedFor }, { candidateId }) => votedFor === null || votedFor === candidateId,
});
