import { defineMutant } from '#kit/mutant';
import { raftDecisions } from '../../../../solutions/lab3-raft/raft-decisions.ts';
import { lastIndex } from '../../../../solutions/lab3-raft/log.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    "A follower's conflict hint always points to the end of its log, even if those entries " +
    'conflict.',
  killers: ['3b-back-up'],
  rule: 'next-index-backs-off',
});

export const start = startWithDecisions({
  ...raftDecisions,
  conflictHint: (log) => ({ conflictIndex: lastIndex(log) + 1 }),
  rewindProgress: (_log, progress, _prev, { conflictIndex = 1 }) => ({
    ...progress,
    nextIndex: conflictIndex,
  }),
});
