import { defineMutant } from '#kit/mutant';
import { raftDecisions } from '../../../../solutions/lab3-raft/raft-decisions.ts';
import { append, cutFrom, entryAt } from '../../../../solutions/lab3-raft/log.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A follower compares commands instead of terms to find a conflict.',
  killers: ['3b-asked-twice', '3b-conflict'],
  rule: 'log-matching',
});

export const start = startWithDecisions({
  ...raftDecisions,
  merged: (log, prevLogIndex, entries) => {
    const first = entries.findIndex(
      ({ command }, i) => entryAt(log, prevLogIndex + 1 + i)?.command !== command,
    );
    if (first < 0) return log;
    return append(cutFrom(log, prevLogIndex + 1 + first), entries.slice(first));
  },
});
