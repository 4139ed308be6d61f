import { defineMutant } from '#kit/mutant';
import { raftDecisions } from '../../../../solutions/lab3-raft/raft-decisions.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'A follower keeps the entries after an installed snapshot, even if they conflict with it.',
  killers: ['3d-install'],
  rule: 'log-matching',
});

const keepsAll: typeof raftDecisions.besideSnapshot = (
  log,
  { lastIncludedIndex, lastIncludedTerm },
) =>
  lastIncludedIndex <= log.lastIncludedIndex
    ? log
    : {
        lastIncludedIndex,
        lastIncludedTerm,
        entries: log.entries.slice(lastIncludedIndex - log.lastIncludedIndex),
      };

export const start = startWithDecisions({ ...raftDecisions, besideSnapshot: keepsAll });
