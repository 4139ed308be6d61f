import { defineMutant } from '#kit/mutant';
import { raftDecisions } from '../../../../solutions/lab3-raft/raft-decisions.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A follower that installs a snapshot drops its whole log, even later entries.',
  killers: ['3d-suffix-stays'],
  rule: 'keeps-later-entries',
});

const alone: typeof raftDecisions.besideSnapshot = (log, { lastIncludedIndex, lastIncludedTerm }) =>
  lastIncludedIndex <= log.lastIncludedIndex
    ? log
    : { lastIncludedIndex, lastIncludedTerm, entries: [] };

export const start = startWithDecisions({ ...raftDecisions, besideSnapshot: alone });
