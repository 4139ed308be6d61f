import { defineMutant } from '#kit/mutant';
import { raftDecisions } from '../../../../solutions/lab3-raft/raft-decisions.ts';
import { lastIndex } from '../../../../solutions/lab3-raft/log.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'A follower checks that it has an entry at `prevLogIndex`, but not the term of that entry.',
  killers: ['3b-conflict'],
  rule: 'consistency-check',
});

export const start = startWithDecisions({
  ...raftDecisions,
  matches: (log, { prevLogIndex }) => prevLogIndex <= lastIndex(log),
});
