import { defineMutant } from '#kit/mutant';
import type { Index } from '../../../../labs/lab3-raft/types.ts';
import { raftDecisions } from '../../../../solutions/lab3-raft/raft-decisions.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader does not count its own copy of an entry.',
  killers: ['3b-majority-up'],
  rule: 'makes-progress',
});

const ofFollowers = ([, ...matchIndexes]: readonly Index[]): Index =>
  matchIndexes.toSorted((a, b) => b - a)[Math.floor((matchIndexes.length + 1) / 2)] ?? 0;

export const start = startWithDecisions({ ...raftDecisions, majorityIndex: ofFollowers });
