import { defineMutant } from '#kit/mutant';
import { raftDecisions } from '../../../../solutions/lab3-raft/raft-decisions.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader commits an entry from an earlier term as soon as a majority has it.',
  killers: ['3b-old-entry-waits', '3c-figure-8'],
  rule: 'commit-own-term',
});

export const start = startWithDecisions({ ...raftDecisions, mayCommit: () => true });
