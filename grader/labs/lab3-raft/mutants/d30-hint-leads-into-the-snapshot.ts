import { defineMutant } from '#kit/mutant';
import { lastIndex, termAt } from '../../../../solutions/lab3-raft/log.ts';
import { raftDecisions } from '../../../../solutions/lab3-raft/raft-decisions.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'A follower searches for the start of a conflicting term among entries that its snapshot ' +
    'has replaced.',
  killers: ['3d-swarm'],
  rule: 'next-index-backs-off',
});

/**
 * Bug: a follower's conflict hint can point inside its snapshot, but the follower then rejects that
 * prevLogIndex. The leader follows every hint, even one that increases nextIndex.
 */
const decisions: typeof raftDecisions = {
  ...raftDecisions,
  matches: (log, { prevLogIndex, prevLogTerm }) => termAt(log, prevLogIndex) === prevLogTerm,
  conflictHint(log, prevLogIndex) {
    const term = termAt(log, prevLogIndex);
    if (term === undefined) return { conflictIndex: lastIndex(log) + 1 };
    let conflictIndex = prevLogIndex;
    while (termAt(log, conflictIndex - 1) === term) conflictIndex--;
    return { conflictIndex };
  },
  rewindProgress(log, progress, prevLogIndex, { conflictIndex = prevLogIndex }) {
    if (prevLogIndex !== progress.nextIndex - 1) return progress;
    const nextIndex = Math.min(conflictIndex, lastIndex(log) + 1);
    return { ...progress, nextIndex: Math.max(nextIndex, progress.matchIndex + 1) };
  },
};

export const start = startWithDecisions(decisions);
