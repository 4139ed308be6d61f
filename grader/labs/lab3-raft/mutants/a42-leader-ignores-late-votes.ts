import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';

export const declaration = defineMutant({
  mistake: 'A leader discards late RequestVote replies without checking their term.',
  killers: ['3a-newer-term'],
  rule: 'step-down',
});

export const start = startWith({
  createRaft: (env, servers, machine) => {
    const call: typeof env.rpc.call = (to, method, args) =>
      env.rpc.call(to, method, args).then((reply) => (isLate(method) ? undefined : reply));
    const isLate = (method: string) => method === 'RequestVote' && server.status().isLeader;
    const server = new RaftServer({ ...env, rpc: { ...env.rpc, call } }, servers, machine);
    return server.start();
  },
});
