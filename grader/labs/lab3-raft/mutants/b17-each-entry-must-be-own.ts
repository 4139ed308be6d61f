import { defineMutant } from '#kit/mutant';
import { raftDecisions } from '../../../../solutions/lab3-raft/raft-decisions.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader commits nothing if its log contains an entry from an earlier term.',
  killers: ['3b-old-entry-waits'],
  rule: 'makes-progress',
});

export const start = startWithDecisions({
  ...raftDecisions,
  mayCommit: (log, _index, currentTerm) => log.entries.every((entry) => entry.term === currentTerm),
});
