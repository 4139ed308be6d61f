import { defineMutant } from '#kit/mutant';
import { raftDecisions } from '../../../../solutions/lab3-raft/raft-decisions.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'Asked for the term before its first entry, a follower returns the term of its last entry.',
  killers: ['3b-overtaken'],
  rule: 'accepts-matching-entries',
});

export const start = startWithDecisions({
  ...raftDecisions,
  matches: (log, { prevLogIndex, prevLogTerm }) =>
    (log.entries.at(prevLogIndex - log.lastIncludedIndex - 1)?.term ?? prevLogTerm) === prevLogTerm,
});
