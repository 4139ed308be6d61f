/** Before step A2: the four operations work, but requests aren't proposed to Raft. */
import { todo } from '#harness';
import { startWith } from '../../../../labs/lab4-kv/node.ts';
import type { CreateReplica } from '../../../../labs/lab4-kv/types.ts';
import { LogReplica } from '../../../../solutions/lab4-kv/replica.ts';
import { createServerOf } from '../../../../solutions/lab4-kv/server.ts';
import { partsWithoutClerks } from './b1-no-clerks.ts';

class ProposesNothing extends LogReplica {
  override submit(): never {
    return todo('A2');
  }
}

const createReplica: CreateReplica = (env, servers, createRaft, machine) =>
  new ProposesNothing(env, servers, createRaft, machine);

export const start = startWith({
  ...partsWithoutClerks,
  createReplica,
  createServer: createServerOf({ ...partsWithoutClerks, createReplica }),
});
