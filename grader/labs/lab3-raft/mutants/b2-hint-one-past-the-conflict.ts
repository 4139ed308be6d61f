import { defineMutant } from '#kit/mutant';
import type { Index } from '../../../../labs/lab3-raft/types.ts';
import { raftDecisions } from '../../../../solutions/lab3-raft/raft-decisions.ts';
import type { Log } from '../../../../solutions/lab3-raft/log.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'After a conflict, a follower returns a `conflictIndex` that is one too high.',
  killers: ['3b-old-entry-waits'],
  rule: 'next-index-backs-off',
});

function pastTheFirst(log: Log, prevLogIndex: Index): { conflictIndex: Index } {
  const { conflictTerm, conflictIndex = 0 } = raftDecisions.conflictHint(log, prevLogIndex);
  return { conflictIndex: conflictTerm === undefined ? conflictIndex : conflictIndex + 1 };
}

export const start = startWithDecisions({
  ...raftDecisions,
  conflictHint: pastTheFirst,
  rewindProgress: (_log, progress, _prev, { conflictIndex = 1 }) => ({
    ...progress,
    nextIndex: conflictIndex,
  }),
});
