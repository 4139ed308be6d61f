import { defineMutant } from '#kit/mutant';
import { raftDecisions } from '../../../../solutions/lab3-raft/raft-decisions.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader commits an entry as soon as one follower has it.',
  killers: ['3b-no-majority'],
  rule: 'commit-majority',
});

export const start = startWithDecisions({
  ...raftDecisions,
  majorityIndex: ([, ...matchIndexes]) => Math.max(...matchIndexes),
});
