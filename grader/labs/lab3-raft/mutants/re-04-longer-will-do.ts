import { defineMutant } from '#kit/mutant';
import { raftDecisions } from '../../../../solutions/lab3-raft/raft-decisions.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A voter accepts a longer log even if its last term is older.',
  killers: ['3b-shorter-history'],
  rule: 'up-to-date',
});

export const start = startWithDecisions({
  ...raftDecisions,
  isUpToDate: (candidate, own) =>
    candidate.lastLogIndex >= own.lastLogIndex || candidate.lastLogTerm > own.lastLogTerm,
});
