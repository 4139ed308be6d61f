/** A server in a replica group. Each shard that it holds is a Lab 4 store with its own sessions. */
import { todo, type NodeId, type Plain } from '#harness';
import type { CreateRaft, Index } from '#lab3';
import { start as kvNode, type Key, type Machine, type Replica, type Value } from '#lab4';
import type { Holdings } from './holdings.ts';
import { shardOf, type CreateGroup, type Group, type GroupEnv, type GroupId } from './types.ts';

/** The key/value state machine and the replication layer from your Lab 4 server. */
const { kv, createReplica } = kvNode;

class ShardGroup implements Group, Machine {
  readonly id: GroupId;
  readonly replica: Replica;
  holdings: Holdings = {};

  constructor(
    env: GroupEnv,
    group: { readonly id: GroupId; readonly servers: readonly NodeId[] },
    createRaft: CreateRaft,
  ) {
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
    return held?.state ? kv.read(held.state, key) : undefined;
  }

  // ---- The state machine: only committed log entries change the group's state ----

  /** B1: requests, registrations and new shards. B3: freeze, install with state. B5: delete. */
  apply(index: Index, command: Plain): Plain {
    return todo('B1');
  }

  /** B1. Returns everything that the group holds, as in Lab 4. */
  snapshot(): Plain {
    return todo('B1');
  }

  /** B1. Replaces the group's state with a snapshot. */
  restore(data: Plain): void {
    todo('B1');
  }
}

export const createGroup: CreateGroup = (env, group, _directory, createRaft) =>
  new ShardGroup(env, group, createRaft);
