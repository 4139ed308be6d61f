/** Before step E1: Parts A to D are finished, but none of the challenges. */
import { todo } from '#harness';
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';

export const start = startWith({
  createRaft: (env, servers, machine, { preVote }) =>
    preVote ? todo('E1') : new RaftServer(env, servers, machine).start(),
});
