/** Part D (challenge): atomic transactions across shards. */
import type { Args, Method, Millis, NodeId, Plain } from '#harness';
import type { CreateRaft, Index } from '#lab3';
import { start as kvNode } from '#lab4';
import type { Clerk, Key, Kv, KvState, Operation, Value } from '#lab4';
import { RoutedClerk, type OwnerReply, type Protocol } from './clerk.ts';
import { ShardGroup } from './group.ts';
import { isServing } from './holdings.ts';
import { decisionKey, shardOf } from '../../../../../labs/lab5-sharding/types.ts';
import type {
  ClientEnv,
  CreateGroup,
  CreateTransactionClerk,
  GroupEnv,
  GroupId,
  Shard,
  ShardProtocol,
  TransactionClerk,
  TransactionId,
  TransactionOperation,
  TransactionOutcome,
} from '../../../../../labs/lab5-sharding/types.ts';
import type {
  RoutedArgs,
  RoutedMethod,
  RoutedReply,
} from '../../../../../labs/lab5-sharding/with-calls.ts';

const { kv } = kvNode;
const DEADLINE: Millis = 10_000;
const TIMEOUT: Millis = 300;
const PAUSE: Millis = 20;
/** How long a lock may block a clerk before the clerk tries to abort its transaction. */
const PATIENCE: Millis = 150;
/** The same for a clerk that has come back with a new transaction after being aborted. */
const LONG_PATIENCE: Millis = 1000;

// ---- The group ----

/** A transaction's locked keys in one shard. Its `cas` operations are the pending writes. */
type Lock = { readonly id: TransactionId; readonly operations: readonly TransactionOperation[] };
type LockingState = {
  readonly store: KvState;
  readonly locks: readonly Lock[];
  /** For each clerk, the highest sequence number of a decided transaction. */
  readonly lastDecided: { readonly [clerkId: string]: number };
};
type PrepareArgs = Args<ShardProtocol, 'PrepareTransaction'>;
type DecideArgs = Args<ShardProtocol, 'DecideTransaction'>;
type TransactionCommand =
  | ({ transaction: 'prepare' } & PrepareArgs)
  | ({ transaction: 'decide' } & DecideArgs);
type Applied = { state: LockingState; reply: Plain };

function parseId(id: TransactionId): { clerkId: string; sequenceNum: number } {
  const [clerkId, sequenceNum] = id.split('#');
  return { clerkId: clerkId as string, sequenceNum: Number(sequenceNum) };
}

function lockOn(state: LockingState, key: Key): Lock | undefined {
  return state.locks.find((lock) => lock.operations.some((operation) => operation.key === key));
}

const lockingKv: Kv = {
  empty: { store: kv.empty, locks: [], lastDecided: {} },
  answerRequest(plain, request) {
    const state = plain as LockingState;
    const lock = lockOn(state, request.operation.key);
    if (lock) {
      const reply = { status: 'unknown', by: lock.id } as const;
      return { state, reply };
    }
    const { state: store, reply } = kv.answerRequest(state.store, request);
    return { state: { ...state, store }, reply };
  },
  openSession(plain, clientId) {
    const state = plain as LockingState;
    return { ...state, store: kv.openSession(state.store, clientId) };
  },
  read: (plain, key) => kv.read((plain as LockingState).store, key),
};

function prepare(state: LockingState, { id, operations }: PrepareArgs): Applied {
  const { clerkId, sequenceNum } = parseId(id);
  if (sequenceNum <= (state.lastDecided[clerkId] ?? 0)) return { state, reply: { status: 'over' } };
  for (const { key } of operations) {
    const lock = lockOn(state, key);
    if (lock && lock.id !== id) return { state, reply: { status: 'locked', by: lock.id } };
  }
  const answers = operations.map(({ key }) => kv.read(state.store, key));
  const locks = [...state.locks.filter((lock) => lock.id !== id), { id, operations }];
  return { state: { ...state, locks }, reply: { status: 'prepared', answers } };
}

function decide(state: LockingState, { id, commit }: DecideArgs): Applied {
  let { store } = state;
  const pending = state.locks.find((lock) => lock.id === id)?.operations ?? [];
  for (const operation of pending) {
    if (!commit || operation.op !== 'cas') continue;
    const { key, value } = operation;
    store = kv.answerRequest(store, { operation: { op: 'put', key, value } }).state;
  }
  const locks = state.locks.filter((lock) => lock.id !== id);
  const { clerkId, sequenceNum } = parseId(id);
  const highest = Math.max(sequenceNum, state.lastDecided[clerkId] ?? 0);
  const lastDecided = { ...state.lastDecided, [clerkId]: highest };
  return { state: { store, locks, lastDecided }, reply: { status: 'ok' } };
}

class LockingGroup extends ShardGroup {
  constructor(
    env: GroupEnv,
    group: { readonly id: GroupId; readonly servers: readonly NodeId[] },
    createRaft: CreateRaft,
  ) {
    super(env, group, createRaft, lockingKv);
    const { rpc } = env;
    rpc.handle('PrepareTransaction', (args) => this.submit({ transaction: 'prepare', ...args }));
    rpc.handle('DecideTransaction', (args) => this.submit({ transaction: 'decide', ...args }));
  }

  override apply(index: Index, command: Plain): Plain {
    const entry = Object(command) as TransactionCommand;
    if (entry.transaction === undefined) return super.apply(index, command);
    if (!isServing(this.holdings[entry.shard])) return { status: 'wrong-group' };
    const before = this.stateOf(entry.shard) as LockingState;
    const { state, reply } =
      entry.transaction === 'prepare' ? prepare(before, entry) : decide(before, entry);
    this.setState(entry.shard, state);
    return reply;
  }
}

export const createTransactionGroup: CreateGroup = (env, group, _directory, createRaft) =>
  new LockingGroup(env, group, createRaft);

// ---- The clerk ----

type Decision = 'commit' | 'abort';
/** The keys' values, `over` if the transaction has been decided, or undefined at the deadline. */
type Locked = readonly Value[] | 'over' | undefined;

class TwoPhaseClerk extends RoutedClerk implements TransactionClerk {
  /** The Lab 4 clerk that writes decisions to the directory. */
  readonly decisions: Clerk;
  /** The Lab 4 clerk of the background task that clears other transactions' locks. */
  readonly aborts: Clerk;
  readonly clerkId: string;
  sequenceNum = 0;
  /** The place of the server to try first in each group. */
  readonly places = new Map<GroupId, number>();
  /** The last transaction of each clerk that this call has aborted. */
  readonly aborted = new Map<string, TransactionId>();
  isClearing = false;
  /** The transaction whose lock last blocked this clerk, and since when. */
  blocked: { readonly by: TransactionId; readonly since: Millis } | undefined;

  constructor(env: ClientEnv, directory: readonly NodeId[]) {
    super(env, directory);
    this.decisions = kvNode.createClerk(env, directory);
    this.aborts = kvNode.createClerk(env, directory);
    this.clerkId = `${env.id}-${Math.floor(env.random() * 2 ** 40).toString(36)}`;
  }

  async transact(
    operations: readonly TransactionOperation[],
    options?: { readonly within?: Millis },
  ): Promise<TransactionOutcome> {
    const deadline = this.env.now() + (options?.within ?? DEADLINE);
    const shards = [...new Set(operations.map(({ key }) => shardOf(key)))].toSorted(
      (a, b) => a - b,
    );
    this.aborted.clear();
    while (true) {
      const id = `${this.clerkId}#${++this.sequenceNum}`;
      const answers = await this.lockAll(id, shards, operations, deadline);
      if (!answers) return { status: 'unknown' };
      if (answers === 'over') {
        await this.notifyAll(id, shards, false, deadline);
        continue;
      }
      const commit = operations.every((op, i) => op.op === 'get' || op.expected === answers[i]);
      const earlier = await this.record(this.decisions, id, commit ? 'commit' : 'abort', deadline);
      if (earlier === undefined) return { status: 'unknown' };
      await this.notifyAll(id, shards, commit && earlier !== 'abort', deadline);
      if (earlier !== 'abort') return { status: 'ok', answers };
    }
  }

  /** Tries to store a decision. Returns what the directory held, or undefined at the deadline. */
  async record(
    clerk: Clerk,
    id: TransactionId,
    decision: Decision,
    deadline: Millis,
  ): Promise<Value | undefined> {
    const cas: Operation = { op: 'cas', key: decisionKey(id), expected: null, value: decision };
    while (this.env.now() < deadline) {
      const outcome = await clerk.call(cas, { within: deadline - this.env.now() });
      if (outcome.status === 'ok') return outcome.answer;
      await this.pause(deadline);
    }
    return undefined;
  }

  /** Locks the shards in ascending order. */
  async lockAll(
    id: TransactionId,
    shards: readonly Shard[],
    operations: readonly TransactionOperation[],
    deadline: Millis,
  ): Promise<Locked> {
    const values = new Map<Key, Value>();
    for (const shard of shards) {
      const inShard = operations.filter(({ key }) => shardOf(key) === shard);
      const answers = await this.lock({ id, shard, operations: inShard }, deadline);
      if (!answers || answers === 'over') return answers;
      inShard.forEach(({ key }, i) => values.set(key, answers[i] ?? null));
    }
    return operations.map(({ key }) => values.get(key) ?? null);
  }

  async lock(args: PrepareArgs, deadline: Millis): Promise<Locked> {
    while (this.env.now() < deadline) {
      const reply = await this.ask(args.shard, 'PrepareTransaction', args, deadline);
      if (reply?.status === 'prepared') return reply.answers;
      if (reply?.status === 'over') return 'over';
      if (reply?.status === 'locked') this.onBlocked(args.shard, reply.by);
      await this.pause(deadline);
    }
    return undefined;
  }

  override async route(
    shard: Shard,
    place: number,
    method: RoutedMethod,
    args: RoutedArgs,
    timeout: Millis,
  ): Promise<RoutedReply | undefined> {
    const reply = await super.route(shard, place, method, args, timeout);
    if (reply && 'by' in reply) this.onBlocked(shard, reply.by as TransactionId);
    return reply;
  }

  /** Finishes the transaction `id` in this shard once its lock has blocked us for too long. */
  onBlocked(shard: Shard, id: TransactionId): void {
    if (this.blocked?.by !== id) this.blocked = { by: id, since: this.env.now() };
    const { clerkId } = parseId(id);
    const last = this.aborted.get(clerkId);
    const patience = last === undefined ? PATIENCE : LONG_PATIENCE;
    if (this.isClearing) return;
    if (id !== last && this.env.now() - this.blocked.since < patience) return;
    this.aborted.set(clerkId, id);
    this.isClearing = true;
    this.env.spawn('clear a lock', async () => {
      const deadline = this.env.now() + DEADLINE;
      const earlier = await this.record(this.aborts, id, 'abort', deadline);
      if (earlier !== undefined) await this.notifyAll(id, [shard], earlier === 'commit', deadline);
      this.isClearing = false;
    });
  }

  async notifyAll(
    id: TransactionId,
    shards: readonly Shard[],
    commit: boolean,
    deadline: Millis,
  ): Promise<void> {
    for (const shard of shards)
      await this.ask(shard, 'DecideTransaction', { id, shard, commit }, deadline);
  }

  /** Tries the owner's servers in turn until one applies the request or the deadline passes. */
  async ask<M extends Method<ShardProtocol>>(
    shard: Shard,
    method: M,
    args: Args<Protocol, M>,
    deadline: Millis,
  ): Promise<OwnerReply<M> | undefined> {
    while (this.env.now() < deadline) {
      const group = this.configs.newest.shards[shard] ?? '';
      const place = this.places.get(group) ?? 0;
      const timeout = Math.min(TIMEOUT, deadline - this.env.now());
      const reply = await this.sendToOwner(shard, place, method, args, timeout);
      if (reply && reply.status !== 'not-leader' && reply.status !== 'unknown') return reply;
      this.places.set(group, place + 1);
      await this.pause(deadline);
    }
    return undefined;
  }

  pause(deadline: Millis): Promise<void> {
    return this.env.sleep(Math.min(PAUSE, deadline - this.env.now()));
  }
}

export const createTransactionClerk: CreateTransactionClerk = (env, directory) =>
  new TwoPhaseClerk(env, directory);
