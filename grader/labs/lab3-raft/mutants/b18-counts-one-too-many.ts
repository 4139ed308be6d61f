import { defineMutant } from '#kit/mutant';
import { raftDecisions } from '../../../../solutions/lab3-raft/raft-decisions.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'After a successful reply, a leader sets `matchIndex` one too high.',
  killers: ['3b-agreement'],
  rule: 'commit-majority',
});

export const start = startWithDecisions({
  ...raftDecisions,
  advanceProgress: ({ nextIndex }, lastSent) => ({
    nextIndex: Math.max(nextIndex, lastSent + 1),
    matchIndex: lastSent + 1,
  }),
});
