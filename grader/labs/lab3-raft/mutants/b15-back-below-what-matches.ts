import { defineMutant } from '#kit/mutant';
import { raftDecisions } from '../../../../solutions/lab3-raft/raft-decisions.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader lowers `nextIndex` below `matchIndex` when a stale rejection arrives.',
  killers: ['3b-late-refusals'],
  rule: 'few-bytes',
});

export const start = startWithDecisions({
  ...raftDecisions,
  rewindProgress: (_log, progress, prevLogIndex, { conflictIndex = prevLogIndex }) => ({
    ...progress,
    nextIndex: Math.max(1, Math.min(conflictIndex, prevLogIndex)),
  }),
});
