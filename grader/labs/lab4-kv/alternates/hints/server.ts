/** The key-value server, which turns requests into commands for the replica. */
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

type Command = ClientRequestArgs | { readonly register: true };

export class KvServer implements Server, Machine {
  state: KvState = kv.empty;
  readonly replica: Replica;

  constructor(env: ServerEnv, servers: readonly NodeId[], createRaft: CreateRaft) {
    this.replica = createReplica(env, servers, createRaft, this);
    env.rpc.handle('ClientRequest', (request) => this.onClientRequest(request));
    env.rpc.handle('RegisterClient', () => this.onRegisterClient());
  }

  peek(key: Key): Value {
    return kv.read(this.state, key);
  }

  async onClientRequest(request: ClientRequestArgs): Promise<ClientRequestReply> {
    const submitted = await this.replica.submit(request);
    if (submitted.status !== 'applied') return { status: submitted.status };
    return submitted.result as ClientRequestReply;
  }

  async onRegisterClient(): Promise<RegisterClientReply> {
    const submitted = await this.replica.submit({ register: true });
    if (submitted.status !== 'applied') return { status: submitted.status };
    return { status: 'ok', clientId: submitted.result as string };
  }

  apply(index: Index, entry: Plain): Plain {
    const command = entry as Command;
    if ('register' in command) {
      const clientId = String(index);
      this.state = kv.openSession(this.state, clientId);
      return clientId;
    }
    const { state, reply } = kv.answerRequest(this.state, command);
    this.state = state;
    return reply;
  }

  snapshot(): Plain {
    return this.state;
  }

  restore(data: Plain): void {
    this.state = data;
  }
}

export const createServer: CreateServer = (env, servers, createRaft) =>
  new KvServer(env, servers, createRaft);
