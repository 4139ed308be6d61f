/** The reference Raft, except that a test decides when a server starts an election. */
import type { NodeApi, NodeId } from '#harness';
import type { RaftEnv } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft-server.ts';

class ScriptedServer extends RaftServer {
  protected override async runElectionTimer(): Promise<void> {}

  timeOut(): void {
    this.startElection();
  }
}

export function startScriptedRaft(env: RaftEnv, servers: readonly NodeId[]): NodeApi {
  let applied = 0;
  const machine = { apply: (index: number) => void (applied = index), restore() {} };
  const server = new ScriptedServer(env, servers, machine).start();
  return {
    timeOut: () => server.timeOut(),
    append: () => server.propose('x'),
    status: () => server.status(),
    terms: () => server.log.entries.map(({ term }) => term),
    applied: () => applied,
  };
}
