import { defineMutant } from '#kit/mutant';
import type { Index } from '../../../../labs/lab3-raft/types.ts';
import { raftDecisions } from '../../../../solutions/lab3-raft/raft-decisions.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader commits an entry when it is one replica short of a majority.',
  killers: ['3b-no-majority'],
  rule: 'commit-majority',
});

const minorityIndex = (matchIndexes: readonly Index[]): Index =>
  matchIndexes.toSorted((a, b) => b - a)[Math.floor(matchIndexes.length / 2) - 1] ?? 0;

export const start = startWithDecisions({
  ...raftDecisions,
  majorityIndex: minorityIndex,
});
