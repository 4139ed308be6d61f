/** A group server. Each shard is a separate Lab 4 store, with its own sessions. */
import type { NodeId, Plain } from '#harness';
import type { CreateRaft, Index } from '#lab3';
import {
  start as kvNode,
  type ClientRequestArgs,
  type ClientRequestReply,
  type Key,
  type Machine,
  type RegisterClientReply,
  type Replica,
  type Value,
} from '#lab4';
import { freeze, install, isServing, remove, type Holding, type Holdings } from './holdings.ts';
import {
  shardOf,
  type CreateGroup,
  type Group,
  type GroupEnv,
  type GroupId,
  type MoveArgs,
  type Shard,
  type ShardState,
  type WrongGroup,
} from '../../../../../labs/lab5-sharding/types.ts';

/** The state machine and the replication layer from Lab 4. */
const { kv, createReplica } = kvNode;

/** A log entry: a client request, a registration or a migration step. */
type Command = ClientRequestArgs | { readonly register: Shard } | Step;
type Step =
  | ({ readonly step: 'freeze' | 'delete' } & MoveArgs)
  | ({ readonly step: 'install'; readonly state: ShardState | null } & MoveArgs);

class ShardGroup implements Group, Machine {
  readonly #id: GroupId;
  readonly #replica: Replica;
  #holdings: Holdings = {};

  constructor(
    env: GroupEnv,
    group: { readonly id: GroupId; readonly servers: readonly NodeId[] },
    createRaft: CreateRaft,
  ) {
    this.#id = group.id;
    this.#replica = createReplica(env, group.servers, createRaft, this);
    const { rpc } = env;
    rpc.handle('ClientRequest', (request) => this.#submit(request));
    rpc.handle('RegisterClient', ({ shard }) => this.#submit({ register: shard }));
    rpc.handle('FreezeShard', (args) => this.#submit({ step: 'freeze', ...args }));
    rpc.handle('InstallShard', (args) => this.#submit({ step: 'install', ...args }));
    rpc.handle('DeleteShard', (args) => this.#submit({ step: 'delete', ...args }));
  }

  /** Submits a command to the log, and resolves with the result of `apply`. */
  async #submit<Reply>(command: Plain): Promise<Reply | { status: 'not-leader' | 'unknown' }> {
    const submitted = await this.#replica.submit(command);
    return submitted.status === 'applied' ? (submitted.result as Reply) : submitted;
  }

  /** Reads this server's local copy, without going through the log. */
  peek(key: Key): Value | undefined {
    const held = this.#holdings[shardOf(key)];
    return held?.state ? kv.read(held.state, key) : undefined;
  }

  // ---- The state machine: holdings change only through the log ----

  apply(index: Index, command: Plain): Plain {
    const entry = command as Command;
    if ('operation' in entry) return this.#answer(entry);
    if ('register' in entry) return this.#register(entry.register, index);
    return this.#take(entry);
  }

  #answer(request: ClientRequestArgs): ClientRequestReply | WrongGroup {
    const shard = shardOf(request.operation.key);
    const held = this.#holdings[shard];
    if (!isServing(held)) return { status: 'wrong-group' };
    const { state, reply } = kv.answerRequest(held.state, request);
    this.#hold(shard, { ...held, state });
    return reply;
  }

  #register(shard: Shard, index: Index): RegisterClientReply | WrongGroup {
    const held = this.#holdings[shard];
    if (!isServing(held)) return { status: 'wrong-group' };
    // Sessions migrate between groups, so a log index alone wouldn't be unique.
    const clientId = `${this.#id}/${index}`;
    this.#hold(shard, { ...held, state: kv.openSession(held.state, clientId) });
    return { status: 'ok', clientId };
  }

  #take(step: Step): Plain {
    const { shard, num } = step;
    const held = this.#holdings[shard];
    switch (step.step) {
      case 'install':
        this.#hold(shard, install(held, num, step.state ?? kv.empty));
        return { status: 'ok' };
      case 'freeze': {
        const frozen = freeze(held, num);
        this.#hold(shard, frozen.held);
        // The shard hasn't arrived yet.
        if (frozen.state === undefined) return { status: 'unknown' };
        return { status: 'ok', state: frozen.state };
      }
      case 'delete':
        this.#hold(shard, remove(held, num));
        return { status: 'ok' };
    }
  }

  #hold(shard: Shard, held: Holding | undefined): void {
    if (held) this.#holdings = { ...this.#holdings, [shard]: held };
  }

  snapshot(): Plain {
    return this.#holdings;
  }

  restore(data: Plain): void {
    this.#holdings = data as Holdings;
  }
}

export const createGroup: CreateGroup = (env, group, _directory, createRaft) =>
  new ShardGroup(env, group, createRaft);
