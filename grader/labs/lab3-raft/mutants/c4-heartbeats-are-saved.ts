import { defineMutant } from '#kit/mutant';
import { raftDecisions } from '../../../../solutions/lab3-raft/raft-decisions.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A follower saves its log after each AppendEntries, even if nothing has changed.',
  killers: ['3c-thrift'],
  rule: 'thrifty-saves',
});

export const start = startWithDecisions({
  ...raftDecisions,
  merged: (...args) => ({ ...raftDecisions.merged(...args) }),
});
