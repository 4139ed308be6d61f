import type { Millis, NodeId, Plain } from '#harness';
import type { CreateRaft, Index } from '#lab3';
import type {
  ClientRequestArgs,
  ClientRequestReply,
  CreateServer,
  Key,
  KvState,
  Machine,
  RegisterClientReply,
  Server,
  ServerEnv,
  Value,
} from '../../../../../labs/lab4-kv/types.ts';
import { createReplica, type TaggedReplica } from './replica.ts';
import { kv } from './sessions.ts';

/** An extra field that marks a forwarded request, so that it isn't forwarded again. */
type PassedOn = { readonly isPassedOn?: true };
type Registration = { readonly register: true };
type Refusal = { status: 'not-leader' } | { status: 'unknown' };

const LEADER_TIMEOUT: Millis = 700;

/** A server that isn't the leader forwards requests to the presumed leader. */
class KvServer implements Server, Machine {
  readonly #env: ServerEnv;
  readonly #replica: TaggedReplica;
  #state: KvState = kv.empty;
  /**
   * The server that we last tried and failed to forward a request to. We don't try it again until
   * another entry is applied.
   */
  #disappointing: NodeId | undefined;

  constructor(env: ServerEnv, servers: readonly NodeId[], createRaft: CreateRaft) {
    this.#env = env;
    this.#replica = createReplica(env, servers, createRaft, this);
    env.rpc.handle('ClientRequest', (args) => this.#onClientRequest(args));
    env.rpc.handle('RegisterClient', (args) => this.#onRegisterClient(args));
  }

  peek(key: Key): Value {
    return kv.read(this.#state, key);
  }

  #onClientRequest(args: ClientRequestArgs & PassedOn): Promise<ClientRequestReply> {
    const passedOn: ClientRequestArgs & PassedOn = { ...args, isPassedOn: true };
    return this.#reply<ClientRequestReply>(args, args, (leader, timeout) =>
      this.#env.rpc.call(leader, 'ClientRequest', passedOn, { timeout }),
    );
  }

  #onRegisterClient(args: PassedOn): Promise<RegisterClientReply> {
    const registration: Registration = { register: true };
    const passedOn: PassedOn = { isPassedOn: true };
    return this.#reply<RegisterClientReply>(registration, args, (leader, timeout) =>
      this.#env.rpc.call(leader, 'RegisterClient', passedOn, { timeout }),
    );
  }

  async #reply<R extends ClientRequestReply | RegisterClientReply>(
    command: Plain,
    { isPassedOn }: PassedOn,
    passOn: (leader: NodeId, timeout: Millis) => Promise<R | undefined>,
  ): Promise<R | Refusal> {
    const submitted = await this.#replica.submit(command);
    if (submitted.status === 'applied') return submitted.result as R;
    const leader = this.#findLeader();
    if (submitted.status === 'unknown' || isPassedOn || leader === undefined) return submitted;
    const reply = await passOn(leader, LEADER_TIMEOUT);
    if (reply && reply.status !== 'not-leader') return reply;
    this.#disappointing = leader;
    // Not `not-leader`: a second copy of what was passed on may still be on its way.
    return { status: 'unknown' };
  }

  #findLeader(): NodeId | undefined {
    const { lastProposer } = this.#replica;
    const isUseful = lastProposer !== this.#env.id && lastProposer !== this.#disappointing;
    return isUseful ? lastProposer : undefined;
  }

  apply(index: Index, command: Plain): Plain {
    this.#disappointing = undefined;
    const request = command as ClientRequestArgs | Registration;
    if ('register' in request) {
      const clientId = `client ${index}`;
      this.#state = kv.openSession(this.#state, clientId);
      return { status: 'ok', clientId };
    }
    const { state, reply } = kv.answerRequest(this.#state, request);
    this.#state = state;
    return reply;
  }

  snapshot(): Plain {
    return this.#state;
  }

  restore(data: Plain): void {
    this.#state = data;
  }
}

export const createServer: CreateServer = (env, servers, createRaft) =>
  new KvServer(env, servers, createRaft);
