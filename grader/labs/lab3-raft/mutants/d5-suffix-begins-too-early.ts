import { defineMutant } from '#kit/mutant';
import { raftDecisions } from '../../../../solutions/lab3-raft/raft-decisions.ts';
import { entryAt } from '../../../../solutions/lab3-raft/log.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    "A follower keeps an installed snapshot's last entry in its log, at an index that is one " +
    'too high.',
  killers: ['3d-suffix-stays'],
  rule: 'keeps-later-entries',
});

const withTheLast: typeof raftDecisions.besideSnapshot = (log, position) => {
  const { lastIncludedIndex, lastIncludedTerm } = position;
  const rest = raftDecisions.besideSnapshot(log, position);
  if (rest.entries.length === 0 || rest === log) return rest;
  const last = entryAt(log, lastIncludedIndex);
  const entries = last ? [last, ...rest.entries] : rest.entries;
  return { lastIncludedIndex, lastIncludedTerm, entries };
};

export const start = startWithDecisions({
  ...raftDecisions,
  besideSnapshot: withTheLast,
});
