import { start as kvNode, type Key, type Replica, type Value } from '#lab4';
import type { CreateRaft, Raft } from '#lab3';
import type { NodeId } from '#harness';
import type {
  CreateGroup,
  Group,
  GroupEnv,
  GroupId,
  NotDone,
} from '../../../../../labs/lab5-sharding/types.ts';
import { GroupMachine, type Command } from './machine.ts';
import { Fetcher } from './fetcher.ts';
import type { ShardStore } from './shard-store.ts';

class GroupServer implements Group {
  readonly #machine: GroupMachine;
  readonly #replica: Replica;
  #raft: Raft | undefined;

  constructor(
    env: GroupEnv,
    { id, servers }: { readonly id: GroupId; readonly servers: readonly NodeId[] },
    createRaft: CreateRaft,
  ) {
    this.#machine = new GroupMachine(id);
    // `Replica` doesn't expose leadership, so capture its Raft instance.
    const createKnownRaft: CreateRaft = (...args) => (this.#raft = createRaft(...args));
    this.#replica = kvNode.createReplica(env, servers, createKnownRaft, this.#machine);
    this.#serve(env);
  }

  get machine(): GroupMachine {
    return this.#machine;
  }

  get isLeader(): boolean {
    return this.#raft?.status().isLeader ?? false;
  }

  peek(key: Key): Value | undefined {
    return this.#machine.peek(key);
  }

  /** Resolves with the state machine's result. */
  async submit<Reply>(command: Command): Promise<Reply | NotDone> {
    const submitted = await this.#replica.submit(command);
    return submitted.status === 'applied' ? (submitted.result as Reply) : submitted;
  }

  #serve({ rpc }: GroupEnv): void {
    rpc.handle('ClientRequest', (request) => this.submit({ type: 'request', request }));
    rpc.handle('RegisterClient', ({ shard }) => this.submit({ type: 'register', shard }));
    // Any node may request these migration steps, not just our fetchers.
    rpc.handle('FreezeShard', (args) => this.submit({ type: 'freeze', ...args }));
    rpc.handle('InstallShard', ({ state, ...move }) =>
      this.submit({ type: 'install', ...move, state: state as ShardStore | null }),
    );
    rpc.handle('DeleteShard', (args) => this.submit({ type: 'delete', ...args }));
  }
}

export const createGroup: CreateGroup = (env, group, directory, createRaft) => {
  const server = new GroupServer(env, group, createRaft);
  new Fetcher(env, directory, server).start();
  return server;
};
