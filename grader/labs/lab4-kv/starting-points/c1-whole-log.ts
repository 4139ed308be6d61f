/** Before step C1: servers never take snapshots. */
import { startWith, type Parts } from '../../../../labs/lab4-kv/node.ts';
import type { CreateReplica } from '../../../../labs/lab4-kv/types.ts';
import { LogReplica } from '../../../../solutions/lab4-kv/replica.ts';
import { createServerOf } from '../../../../solutions/lab4-kv/server.ts';
import { partsWithAllSessions } from './c3-keeps-all-sessions.ts';

export class WholeLog extends LogReplica {
  protected override isSnapshotDue(): boolean {
    return false;
  }
}

const createReplica: CreateReplica = (env, servers, createRaft, machine) =>
  new WholeLog(env, servers, createRaft, machine);

export const partsWithWholeLog: Parts = {
  ...partsWithAllSessions,
  createReplica,
  createServer: createServerOf({ ...partsWithAllSessions, createReplica }),
};

export const start = startWith(partsWithWholeLog);
