import { defineMutant } from '#kit/mutant';
import { raftDecisions } from '../../../../solutions/lab3-raft/raft-decisions.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader sorts the match indexes as strings, so 10 comes before 9.',
  killers: ['3b-swarm'],
  rule: 'commit-majority',
});

export const start = startWithDecisions({
  ...raftDecisions,
  majorityIndex: (matchIndexes) =>
    matchIndexes.toSorted()[Math.floor((matchIndexes.length - 1) / 2)] ?? 0,
});
