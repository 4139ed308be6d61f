/** Before step A3: a request gets the result of whichever command is applied at its index. */
import { startWith } from '../../../../labs/lab4-kv/node.ts';
import type { CreateReplica } from '../../../../labs/lab4-kv/types.ts';
import { createServerOf } from '../../../../solutions/lab4-kv/server.ts';
import { partsWithoutClerks } from './b1-no-clerks.ts';
import { WholeLog } from './c1-whole-log.ts';

class TrustsTheIndex extends WholeLog {
  protected override isMine(): boolean {
    return true;
  }
  protected override isAbandoned(): boolean {
    return false;
  }
}

const createReplica: CreateReplica = (env, servers, createRaft, machine) =>
  new TrustsTheIndex(env, servers, createRaft, machine);

export const start = startWith({
  ...partsWithoutClerks,
  createReplica,
  createServer: createServerOf({ ...partsWithoutClerks, createReplica }),
});
