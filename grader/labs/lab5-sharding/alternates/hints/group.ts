/** A server in a replica group. Each shard that it holds is a Lab 4 store with its own sessions. */
import type { NodeId, Plain } from '#harness';
import type { CreateRaft, Index } from '#lab3';
import { start as kvNode } from '#lab4';
import type { ClientRequestArgs, Key, Kv, KvState, Machine, Replica, Value } from '#lab4';
import { freeze, install, isServing, remove, type Holding, type Holdings } from './holdings.ts';
import { shardOf } from '../../../../../labs/lab5-sharding/types.ts';
import type {
  CreateGroup,
  Group,
  GroupEnv,
  GroupId,
  MoveArgs,
  Shard,
} from '../../../../../labs/lab5-sharding/types.ts';

/** The key/value state machine and the replication layer from your Lab 4 server. */
const { kv, createReplica } = kvNode;

/** The commands that the RPC handlers put into the log. */
type Command = ClientRequestArgs | { register: Shard } | StepCommand;
type StepCommand = MoveArgs &
  ({ step: 'freeze' } | { step: 'install'; state: KvState | null } | { step: 'delete' });

export class ShardGroup implements Group, Machine {
  readonly id: GroupId;
  readonly replica: Replica;
  /** The functions that operate on a shard's state. */
  readonly kv: Kv;
  holdings: Holdings = {};
  /** The log index of the last registration, and its position among those in that entry. */
  lastRegistration = { index: 0, position: 0 };

  constructor(
    env: GroupEnv,
    group: { readonly id: GroupId; readonly servers: readonly NodeId[] },
    createRaft: CreateRaft,
    shardKv: Kv,
  ) {
    this.kv = shardKv;
    this.id = group.id;
    this.replica = createReplica(env, group.servers, createRaft, this);
    const { rpc } = env;
    rpc.handle('ClientRequest', (request) => this.submit(request));
    rpc.handle('RegisterClient', ({ shard }) => this.submit({ register: shard }));
    rpc.handle('FreezeShard', (args) => this.submit({ step: 'freeze', ...args }));
    rpc.handle('InstallShard', (args) => this.submit({ step: 'install', ...args }));
    rpc.handle('DeleteShard', (args) => this.submit({ step: 'delete', ...args }));
  }

  /** Given: submits a command to the log, and replies with what `apply` returned for it. */
  async submit<Reply>(command: Plain): Promise<Reply | { status: 'not-leader' | 'unknown' }> {
    const submitted = await this.replica.submit(command);
    if (submitted.status === 'applied') return submitted.result as Reply;
    // Drop any leader hint, because the Lab 4 clerk doesn't know this group's server IDs.
    return { status: submitted.status };
  }

  /** Given: reads a key from this server's local copy. */
  peek(key: Key): Value | undefined {
    const held = this.holdings[shardOf(key)];
    return held?.state ? this.kv.read(held.state, key) : undefined;
  }

  // ---- The state machine: only committed log entries change the group's state ----

  /** B1: requests, registrations and new shards. B3: freeze, install with state. B5: delete. */
  apply(index: Index, command: Plain): Plain {
    if (typeof command !== 'object' || command === null) return null;
    const entry = command as Command;
    if ('operation' in entry) return this.applyRequest(entry);
    if ('register' in entry) return this.applyRegistration(index, entry.register);
    if ('step' in entry) return this.applyStep(entry);
    return null;
  }

  /** Runs `update` on a shard's state and returns its reply, if this group serves the shard. */
  updateShard(shard: Shard, update: (state: KvState) => { state: KvState; reply: Plain }): Plain {
    const held = this.holdings[shard];
    if (!held || !isServing(held)) return { status: 'wrong-group' };
    const { state, reply } = update(held.state);
    this.setHolding(shard, { ...held, state });
    return reply;
  }

  setHolding(shard: Shard, held: Holding | undefined): void {
    if (held) this.holdings = { ...this.holdings, [shard]: held };
  }

  applyRequest(request: ClientRequestArgs): Plain {
    const shard = shardOf(request.operation.key);
    return this.updateShard(shard, (state) => this.kv.answerRequest(state, request));
  }

  applyRegistration(index: Index, shard: Shard): Plain {
    const last = this.lastRegistration;
    const position = last.index === index ? last.position + 1 : 1;
    this.lastRegistration = { index, position };
    const clientId = `${this.id}/${index}/${position}`;
    return this.updateShard(shard, (state) => ({
      state: this.kv.openSession(state, clientId),
      reply: { status: 'ok', clientId },
    }));
  }

  applyStep(command: StepCommand): Plain {
    const { shard, num } = command;
    const held = this.holdings[shard];
    switch (command.step) {
      case 'install':
        this.setHolding(shard, install(held, num, command.state ?? this.kv.empty));
        return { status: 'ok' };
      case 'freeze': {
        const frozen = freeze(held, num);
        this.setHolding(shard, frozen.held);
        if (frozen.state === undefined) return { status: 'unknown' };
        return { status: 'ok', state: frozen.state };
      }
      case 'delete':
        this.setHolding(shard, remove(held, num));
        return { status: 'ok' };
    }
  }

  /** B1. Returns everything that the group holds, as in Lab 4. */
  snapshot(): Plain {
    return this.holdings;
  }

  /** B1. Replaces the group's state with a snapshot. */
  restore(data: Plain): void {
    this.holdings = data as Holdings;
  }
}

export const createGroup: CreateGroup = (env, group, _directory, createRaft) =>
  new ShardGroup(env, group, createRaft, kv);
