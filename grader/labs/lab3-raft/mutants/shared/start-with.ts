/** Helpers that start the solution (Parts A to D) with a mutant's class or functions swapped in. */
import { startWith, type Start } from '../../../../../labs/lab3-raft/node.ts';
import type { Decisions } from '../../../../../solutions/lab3-raft/raft-decisions.ts';
import type { Leadership } from '../../../../../solutions/lab3-raft/leadership.ts';
import { RaftServer } from '../../../../../solutions/lab3-raft/raft.ts';

export const startWithServer = (Server: typeof RaftServer): Start =>
  startWith({ createRaft: (env, servers, machine) => new Server(env, servers, machine).start() });

export const startWithDecisions = (decisions: Decisions): Start =>
  startWith({
    createRaft: (env, servers, machine) => new RaftServer(env, servers, machine, decisions).start(),
  });

export const startWithLeader = (Leader: typeof Leadership): Start =>
  startWithServer(
    class Server extends RaftServer {
      protected override becomeLeader(): Leadership {
        return super.becomeLeader(new Leader(this));
      }
    },
  );
