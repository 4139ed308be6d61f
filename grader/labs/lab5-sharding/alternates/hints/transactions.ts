/** Part D (challenge): atomic transactions across shards. */
import type { Args, Millis, NodeId, Plain } from '#harness';
import type { CreateRaft, Index } from '#lab3';
import { DEADLINE, start as kvNode, type Clerk, type Key, type Operation, type Value } from '#lab4';
import { RoutedClerk, type OwnerReply } from './clerk.ts';
import { ShardGroup } from './group.ts';
import { decide, lockingKv, parseId, prepare } from './locks.ts';
import type { DecideArgs, LockingState, PrepareArgs } from './locks.ts';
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

type TransactionCommand =
  | ({ transaction: 'prepare' } & PrepareArgs)
  | ({ transaction: 'decide' } & DecideArgs);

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
    const entry = command as TransactionCommand | null;
    if (entry?.transaction === 'prepare')
      return this.updateShard(entry.shard, (state) => prepare(state as LockingState, entry));
    if (entry?.transaction === 'decide')
      return this.updateShard(entry.shard, (state) => decide(state as LockingState, entry));
    return super.apply(index, command);
  }
}

/**
 * Creates the servers for Part D; Parts B and C use the servers in group.ts. Export your class from
 * group.ts, and extend it here to handle these cases:
 *
 * - D1: lock a transaction's keys and reply with their values. A clerk later sends the decision to
 *   commit or abort. Until then, what should the server reply to requests for a locked key?
 * - D3: a request to lock keys may arrive long after its transaction was decided.
 * - D4: a shard may migrate while some of its keys are locked.
 */
export const createTransactionGroup: CreateGroup = (env, group, _directory, createRaft) =>
  new LockingGroup(env, group, createRaft);

/** How long to wait for one server's reply. */
const TIMEOUT: Millis = 300;
/** The pause before a retry. It is short, because the clerk may be holding locks. */
const PAUSE: Millis = 20;
/** How long a lock may block this clerk before it tries to abort the lock's transaction. */
const PATIENCE: Millis = 150;
/** The same, if that transaction's clerk has shown that it is alive. */
const LONG_PATIENCE: Millis = 1000;

/** The locked keys' values, `over` if the transaction has ended, or undefined at the deadline. */
type Locked = readonly Value[] | 'over' | undefined;

class TwoPhaseClerk extends RoutedClerk implements TransactionClerk {
  /** The Lab 4 clerk that writes this clerk's decisions to the directory. */
  readonly decisions: Clerk;
  readonly clerkId: string;
  sequenceNum = 0;
  /** The place of the server to try first in each group. */
  readonly places = new Map<GroupId, number>();
  /** The Lab 4 clerk of the background task that clears other transactions' locks. */
  readonly aborts: Clerk;
  isClearing = false;
  /** The transaction whose lock last blocked this clerk, and since when. */
  blocked: { readonly by: TransactionId; readonly since: Millis } | undefined;
  /** For each other clerk, the last transaction that we tried to abort. */
  readonly lastAborted = new Map<string, TransactionId>();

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
    const used = new Set(operations.map(({ key }) => shardOf(key)));
    const shards = [...used].toSorted((a, b) => a - b);
    this.lastAborted.clear();
    while (true) {
      const id = `${this.clerkId}#${++this.sequenceNum}`;
      const answers = await this.lockAll(id, shards, operations, deadline);
      if (answers === undefined) return { status: 'unknown' };
      if (answers === 'over') {
        await this.notifyAll(id, shards, false, deadline);
        continue;
      }
      const commit = operations.every(
        (operation, i) => operation.op === 'get' || operation.expected === answers[i],
      );
      const earlier = await this.record(this.decisions, id, commit ? 'commit' : 'abort', deadline);
      if (earlier === undefined) return { status: 'unknown' };
      if (earlier === 'abort') {
        // Our locks may have been released, so the answers may be out of date.
        await this.notifyAll(id, shards, false, deadline);
        continue;
      }
      await this.notifyAll(id, shards, commit, deadline);
      return { status: 'ok', answers };
    }
  }

  /**
   * Stores a decision unless the directory has one. Returns that earlier decision, null if there
   * was none, or undefined if the deadline has passed.
   */
  async record(
    directory: Clerk,
    id: TransactionId,
    decision: 'commit' | 'abort',
    deadline: Millis,
  ): Promise<Value | undefined> {
    const cas: Operation = { op: 'cas', key: decisionKey(id), expected: null, value: decision };
    while (this.env.now() < deadline) {
      const outcome = await directory.call(cas, { within: deadline - this.env.now() });
      if (outcome.status === 'ok') return outcome.answer;
      await this.pause(deadline);
    }
    return undefined;
  }

  /** Locks the keys one shard at a time. Returns their values in the order of `operations`. */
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
      if (answers === undefined || answers === 'over') return answers;
      for (const [i, { key }] of inShard.entries()) values.set(key, answers[i] ?? null);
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

  /** Lets a single call notice a lock too. */
  override async route(
    shard: Shard,
    place: number,
    method: RoutedMethod,
    args: RoutedArgs,
    timeout: Millis,
  ): Promise<RoutedReply | undefined> {
    const reply = await super.route(shard, place, method, args, timeout);
    if (reply && 'by' in reply && typeof reply.by === 'string') this.onBlocked(shard, reply.by);
    return reply;
  }

  /** Starts clearing the lock of transaction `id` once it has blocked this clerk for too long. */
  onBlocked(shard: Shard, id: TransactionId): void {
    if (this.blocked?.by !== id) this.blocked = { by: id, since: this.env.now() };
    if (this.isClearing || this.env.now() - this.blocked.since < this.patienceWith(id)) return;
    this.lastAborted.set(parseId(id).clerkId, id);
    this.isClearing = true;
    this.env.spawn('clear a lock', async () => {
      await this.clearLock(shard, id);
      this.isClearing = false;
    });
  }

  patienceWith(id: TransactionId): Millis {
    const last = this.lastAborted.get(parseId(id).clerkId);
    if (last === undefined) return PATIENCE;
    return last === id ? 0 : LONG_PATIENCE;
  }

  /** Aborts a transaction unless it has committed, and tells one shard the result. */
  async clearLock(shard: Shard, id: TransactionId): Promise<void> {
    const deadline = this.env.now() + DEADLINE;
    const earlier = await this.record(this.aborts, id, 'abort', deadline);
    if (earlier !== undefined) await this.notifyAll(id, [shard], earlier === 'commit', deadline);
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
  async ask<M extends keyof ShardProtocol>(
    shard: Shard,
    method: M,
    args: Args<ShardProtocol, M>,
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

/**
 * Creates a clerk that extends the one in clerk.ts with `transact`:
 *
 * - D1: lock the keys one shard at a time, decide, and then send the decision to each shard.
 * - D2: write the decision to the directory before you send it to any group.
 * - D3: a client that holds a lock that you need may have crashed. Who decides its transaction?
 */
export const createTransactionClerk: CreateTransactionClerk = (env, directory) =>
  new TwoPhaseClerk(env, directory);
