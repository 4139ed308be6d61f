import { defineMutant } from '#kit/mutant';
import { raftDecisions } from '../../../../solutions/lab3-raft/raft-decisions.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A voter compares the last terms, but not the lengths of the logs.',
  killers: ['3b-shorter-history'],
  rule: 'up-to-date',
});

export const start = startWithDecisions({
  ...raftDecisions,
  isUpToDate: (candidate, own) => candidate.lastLogTerm >= own.lastLogTerm,
});
