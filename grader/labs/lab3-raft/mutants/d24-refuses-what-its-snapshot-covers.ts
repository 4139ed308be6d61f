import { defineMutant } from '#kit/mutant';
import { raftDecisions } from '../../../../solutions/lab3-raft/raft-decisions.ts';
import { termAt } from '../../../../solutions/lab3-raft/log.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A follower rejects entries if its snapshot covers the entry at `prevLogIndex`.',
  killers: ['3d-unheard-trim'],
  rule: 'accepts-matching-entries',
});

const inTheLog: typeof raftDecisions.matches = (log, { prevLogIndex, prevLogTerm }) =>
  termAt(log, prevLogIndex) === prevLogTerm;

export const start = startWithDecisions({ ...raftDecisions, matches: inTheLog });
