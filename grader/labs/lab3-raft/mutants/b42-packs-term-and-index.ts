import { defineMutant } from '#kit/mutant';
import { raftDecisions } from '../../../../solutions/lab3-raft/raft-decisions.ts';
import type { LogEnd } from '../../../../solutions/lab3-raft/votes.ts';
import { startWithDecisions } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'A voter compares logs by a single number: the last term times a million, plus the last ' +
    'index.',
  killers: ['3b-shorter-history'],
  rule: 'up-to-date',
});

const pack = ({ lastLogTerm, lastLogIndex }: LogEnd): number => lastLogTerm * 1e6 + lastLogIndex;

export const start = startWithDecisions({
  ...raftDecisions,
  isUpToDate: (candidate, own) => pack(candidate) >= pack(own),
});
