import { defineMutant } from '#kit/mutant';
import type { CreateRaft } from '#lab3';
import { startWith } from '../../../../labs/lab5-sharding/node.ts';
import { parts } from '../../../../solutions/lab5-sharding/index.ts';

export const declaration = defineMutant({
  mistake: "The last of a group's three or more servers never creates its Raft.",
  killers: ['5c-swarm-of-three'],
  rule: 'replicas-catch-up',
});

const createStub: CreateRaft = () => ({
  propose: () => undefined,
  status: () => ({ term: 0, isLeader: false }),
  snapshot: () => {},
});

export const start = startWith({
  ...parts,
  createGroup(env, group, directory, createRaft) {
    const isLast = env.id === group.servers.slice(2).at(-1);
    return parts.createGroup(env, group, directory, isLast ? createStub : createRaft);
  },
});
