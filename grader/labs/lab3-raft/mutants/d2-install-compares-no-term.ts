import { defineMutant } from '#kit/mutant';
import { compact, termAt } from '../../../../solutions/lab3-raft/log.ts';
import { raftDecisions } from '../../../../solutions/lab3-raft/raft-decisions.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    "A follower keeps its log if it has an entry at the snapshot's last index, whatever its " +
    'term.',
  killers: ['3d-install'],
  rule: 'snapshot-term',
});

const besideSnapshot: typeof raftDecisions.besideSnapshot = (log, snapshot) =>
  termAt(log, snapshot.lastIncludedIndex) === undefined
    ? raftDecisions.besideSnapshot(log, snapshot)
    : compact(log, snapshot.lastIncludedIndex);

export const start = startWithDecisions({ ...raftDecisions, besideSnapshot });
