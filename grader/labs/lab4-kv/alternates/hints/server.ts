/** Parts A and C. The key-value server, which turns requests into commands for the replica. */
import type { NodeId, Plain } from '#harness';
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
} from '../../../../../labs/lab4-kv/types.ts';

/** The command that opens a session. */
const REGISTER = 'register';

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

  /** Sends a request through the log, even if it is a read. */
  async onClientRequest(request: ClientRequestArgs): Promise<ClientRequestReply> {
    const submitted = await this.replica.submit(request);
    if (submitted.status !== 'applied') return submitted;
    return submitted.result as ClientRequestReply;
  }

  /** Returns an ID that no other client ever gets. */
  async onRegisterClient(): Promise<RegisterClientReply> {
    const submitted = await this.replica.submit(REGISTER);
    if (submitted.status !== 'applied') return submitted;
    return submitted.result as RegisterClientReply;
  }

  // ---- The state machine: only commands from the log change the state ----

  /** Executes a registration or a request, and returns the reply. */
  apply(index: Index, command: Plain): Plain {
    if (command === REGISTER) {
      const clientId = String(index);
      this.state = kv.openSession(this.state, clientId);
      return { status: 'ok', clientId };
    }
    const { state, reply } = kv.answerRequest(this.state, command as ClientRequestArgs);
    this.state = state;
    return reply;
  }

  /** The state is never modified in place, so a snapshot needs no copy. */
  snapshot(): Plain {
    return this.state;
  }

  restore(data: Plain): void {
    this.state = data;
  }
}

export const createServer: CreateServer = (env, servers, createRaft) =>
  new KvServer(env, servers, createRaft);
