import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import { raftDecisions } from '../../../../solutions/lab3-raft/raft-decisions.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';

export const declaration = defineMutant({
  mistake: 'A candidate becomes leader with votes from half of the servers, rounded down.',
  killers: ['3a-minority'],
  rule: 'leader-votes',
});

export const start = startWith({
  createRaft: (env, servers, machine) =>
    new RaftServer(env, servers, machine, {
      ...raftDecisions,
      isMajority: (count, all) => count >= Math.floor(all / 2),
    }).start(),
});
