import { defineMutant } from '#kit/mutant';
import { raftDecisions } from '../../../../solutions/lab3-raft/raft-decisions.ts';
import { append, cutFrom, termAt } from '../../../../solutions/lab3-raft/log.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A follower appends entries that its snapshot already covers.',
  killers: ['3d-edge'],
  rule: 'log-matching',
});

const withoutSnapshot: typeof raftDecisions.merged = (log, prevLogIndex, entries) => {
  const first = entries.findIndex(({ term }, i) => termAt(log, prevLogIndex + 1 + i) !== term);
  if (first < 0) return log;
  return append(cutFrom(log, prevLogIndex + 1 + first), entries.slice(first));
};

export const start = startWithDecisions({ ...raftDecisions, merged: withoutSnapshot });
