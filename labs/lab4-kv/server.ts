/** Parts A and C. The key-value server, which turns requests into commands for the replica. */
import { todo, type NodeId, type Plain } from '#harness';
import type { CreateRaft, Index } from '#lab3';
import { createReplica } from './replica.ts';
import { kv } from './sessions.ts';
import type {
  ClientRequestArgs,
  ClientRequestReply,
  CreateServer,
  Key,
  KvState,
  Machine,
  RegisterClientReply,
  Replica,
  Server,
  ServerEnv,
  Value,
} from './types.ts';

export class KvServer implements Server, Machine {
  state: KvState = kv.empty;
  readonly replica: Replica;

  constructor(env: ServerEnv, servers: readonly NodeId[], createRaft: CreateRaft) {
    this.replica = createReplica(env, servers, createRaft, this);
    env.rpc.handle('ClientRequest', (request) => this.onClientRequest(request));
    env.rpc.handle('RegisterClient', () => this.onRegisterClient());
  }

  /** Given: reads this server's local copy, which may be stale. */
  peek(key: Key): Value {
    return kv.read(this.state, key);
  }

  // ---- Requests ----

  /** A2: submit the request, and reply with its outcome. */
  async onClientRequest(request: ClientRequestArgs): Promise<ClientRequestReply> {
    return todo('A2');
  }

  /** C3: return an ID that no other client ever gets. What is unique to each log entry? */
  async onRegisterClient(): Promise<RegisterClientReply> {
    return todo('C3');
  }

  // ---- The state machine: only commands from the log change the state ----

  /** A2: execute a request. C3: a registration is a command, too. */
  apply(index: Index, command: Plain): Plain {
    return todo('A2');
  }

  /** C1. */
  snapshot(): Plain {
    return todo('C1');
  }

  /** C1. */
  restore(data: Plain): void {
    todo('C1');
  }
}

export const createServer: CreateServer = (env, servers, createRaft) =>
  new KvServer(env, servers, createRaft);
