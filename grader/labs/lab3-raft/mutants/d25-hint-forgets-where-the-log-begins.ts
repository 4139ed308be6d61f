import { defineMutant } from '#kit/mutant';
import { raftDecisions } from '../../../../solutions/lab3-raft/raft-decisions.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'After a snapshot, a follower returns a `conflictIndex` that ignores the dropped entries.',
  killers: ['3d-other-tail'],
  rule: 'snapshot-when-needed',
});

const ofWhatIsLeft: typeof raftDecisions.conflictHint = (log, prevLogIndex) => {
  const { conflictIndex = 0, ...hint } = raftDecisions.conflictHint(log, prevLogIndex);
  return { ...hint, conflictIndex: Math.max(1, conflictIndex - log.lastIncludedIndex) };
};

export const start = startWithDecisions({ ...raftDecisions, conflictHint: ofWhatIsLeft });
