import { defineMutant } from '#kit/mutant';
import type { CreateRaft } from '#lab3';
import { startWith } from '../../../../labs/lab4-kv/node.ts';
import { parts } from '../../../../solutions/lab4-kv/index.ts';

export const declaration = defineMutant({
  mistake: 'The last of three or more servers never creates its Raft, so it holds no data.',
  killers: ['4a-first-writes'],
  rule: 'replicas-catch-up',
});

const createStub: CreateRaft = () => ({
  propose: () => undefined,
  status: () => ({ term: 0, isLeader: false }),
  snapshot: () => {},
});

export const start = startWith({
  ...parts,
  createServer(env, servers, createRaft) {
    const isLast = env.id === servers.slice(2).at(-1);
    return parts.createServer(env, servers, isLast ? createStub : createRaft);
  },
});
