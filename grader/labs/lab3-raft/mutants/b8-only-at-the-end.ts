import { defineMutant } from '#kit/mutant';
import { raftDecisions } from '../../../../solutions/lab3-raft/raft-decisions.ts';
import { lastIndex, termAt } from '../../../../solutions/lab3-raft/log.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A follower accepts entries only if they follow its last entry.',
  killers: ['3b-overtaken'],
  rule: 'accepts-matching-entries',
});

export const start = startWithDecisions({
  ...raftDecisions,
  matches: (log, { prevLogIndex, prevLogTerm }) =>
    prevLogIndex === lastIndex(log) && termAt(log, prevLogIndex) === prevLogTerm,
});
