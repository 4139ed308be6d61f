/** Given. The types for the shard map, the messages and the lab's exports. */
import type { Env, Millis, NodeId, Plain } from '#harness';
import type { CreateRaft, RaftCells, RaftProtocol } from '#lab3';
import type {
  Clerk,
  ClientRequestArgs,
  ClientRequestReply,
  Key,
  KvProtocol,
  Operation,
  RegisterClientReply,
  Value,
} from '#lab4';

// ---- The shard map ----

/** The number of a shard (a subset of the keys), from 0 to 7. */
export type Shard = number;
export const SHARDS = 8;
/** Keys that start with a, b, … h are in shards 0, 1, … 7; i wraps around to shard 0. */
export const shardOf = (key: Key): Shard => (key.charCodeAt(0) + 7) % SHARDS;

/** The ID of a replica group: a set of servers that replicate the same shards. */
export type GroupId = string;
/** A numbered, immutable version of the shard map. */
export type Config = {
  readonly num: number;
  /** The owner of each shard; null only in configuration 0. */
  readonly shards: readonly (GroupId | null)[];
  /** The servers of each group. */
  readonly groups: { readonly [group: GroupId]: readonly NodeId[] };
};
/** Configuration 0, before the first group joins. */
export const FIRST_CONFIG: Config = {
  num: 0,
  shards: Array.from({ length: SHARDS }, () => null),
  groups: {},
};
/**
 * The key under which the directory, a Lab 4 store, holds configuration `num` as JSON.
 * Configuration 0 is never written.
 */
export const configKey = (num: number): Key => `config/${num}`;

export type Change =
  /** Adds groups. A group that is already in the map keeps its current servers. */
  | { readonly join: { readonly [group: GroupId]: readonly NodeId[] } }
  /** Removes groups. Has no effect if it would remove all of them. */
  | { readonly leave: readonly GroupId[] }
  /**
   * Moves one shard without rebalancing; the next join or leave rebalances. Has no effect if `to`
   * isn't in the map.
   */
  | { readonly move: Shard; readonly to: GroupId };

// ---- The messages. You may add fields. ----

/** As in Lab 4: the request wasn't executed (`not-leader`), or its outcome is unknown. */
export type NotDone = { status: 'not-leader' } | { status: 'unknown' };
/**
 * The group doesn't serve the shard. It has not executed this request and never will, although it
 * may have executed an earlier copy.
 */
export type WrongGroup = { status: 'wrong-group' };
/** A shard's data and sessions, as sent during a migration. You choose the format. */
export type ShardState = Plain;
/** The shard to migrate, and the number of the configuration that moves it. */
export type MoveArgs = { shard: Shard; num: number };

/** D. A unique transaction ID of 1 to 50 characters. */
export type TransactionId = string;
/** D. An operation in a transaction: a read or a compare-and-swap. */
export type TransactionOperation = Extract<Operation, { op: 'get' | 'cas' }>;
/**
 * D. The directory key that holds a transaction's decision, `commit` or `abort`. A decision never
 * changes once it is written.
 */
export const decisionKey = (id: TransactionId): Key => `decision/${id}`;

/** A migration is a freeze, an install and a delete. Any node may send or repeat them. */
export interface ShardProtocol {
  ClientRequest(args: ClientRequestArgs): ClientRequestReply | WrongGroup;
  /** A session belongs to one shard. */
  RegisterClient(args: { shard: Shard }): RegisterClientReply | WrongGroup;
  /**
   * B3. Tells the old owner to stop serving the shard and return its state. `state: null` means
   * that the shard has already moved on for this configuration.
   */
  FreezeShard(args: MoveArgs): { status: 'ok'; state: ShardState | null } | NotDone;
  /** Tells the new owner to serve the shard. B1: `state: null` (a new shard). B3: any state. */
  InstallShard(args: MoveArgs & { state: ShardState | null }): { status: 'ok' } | NotDone;
  /** B5. Sent to the old owner after the new owner has replied `ok` to `InstallShard`. */
  DeleteShard(args: MoveArgs): { status: 'ok' } | NotDone;
  /**
   * D1. Locks the operations' keys, which are all in this shard, and returns their values. If a
   * different transaction has locked a key, locks nothing and returns that transaction in `by`.
   * `over` means that this transaction has already been decided.
   */
  PrepareTransaction(args: {
    id: TransactionId;
    shard: Shard;
    operations: readonly TransactionOperation[];
  }):
    | { status: 'prepared'; answers: readonly Value[] }
    | { status: 'locked'; by: TransactionId }
    | { status: 'over' }
    | NotDone
    | WrongGroup;
  /** D1. Applies the transaction's writes to this shard if it commits, and unlocks its keys. */
  DecideTransaction(args: {
    id: TransactionId;
    shard: Shard;
    commit: boolean;
  }): { status: 'ok' } | NotDone | WrongGroup;
}

/** If both protocols define a method, the ShardProtocol version applies. */
export type GroupEnv = Env<KvProtocol & ShardProtocol & RaftProtocol, RaftCells>;
/** The environment of clerks and controllers, which have no disk. */
export type ClientEnv = Env<KvProtocol & ShardProtocol>;

// ---- The lab's exports. `directory` lists the directory's servers. ----

/** A1. Assigns the shards evenly to `groups`, moving as few shards as possible. */
export type Balanced = (shards: Config['shards'], groups: readonly GroupId[]) => Config['shards'];
/** A2. Returns the configuration after a change, or `config` if the change has no effect. */
export type NextConfig = (config: Config, change: Change) => Config;

export interface Group {
  /** Reads this server's local copy, even if frozen. Returns undefined if it has no copy. */
  peek(key: Key): Value | undefined;
}
export type CreateGroup = (
  env: GroupEnv,
  group: { readonly id: GroupId; readonly servers: readonly NodeId[] },
  /** Needed only if the group fetches its own shards. */
  directory: readonly NodeId[],
  createRaft: CreateRaft,
) => Group;

export type CreateClerk = (env: ClientEnv, directory: readonly NodeId[]) => Clerk;

export type Changed = { status: 'ok'; num: number };
export interface Controller {
  /**
   * Changes the shard map. Resolves with the number of a configuration that includes the change and
   * wasn't outdated when the call began, either as soon as it is in the directory or after its
   * shards have migrated. There is no deadline. Calls to the same controller never overlap.
   */
  change(change: Change): Promise<Changed>;
}
export type CreateController = (env: ClientEnv, directory: readonly NodeId[]) => Controller;

export type TransactionOutcome =
  /** `answers` lists the value that each key held, in the order of the operations. */
  { status: 'ok'; answers: readonly Value[] } | { status: 'unknown' };
/** D. A clerk that can also update several keys atomically. */
export interface TransactionClerk extends Clerk {
  /**
   * If every `cas` finds its expected value, all of them write; otherwise none does. The keys are
   * distinct. As with `call`, calls never overlap and the promise never rejects.
   */
  transact(
    operations: readonly TransactionOperation[],
    options?: { readonly within?: Millis },
  ): Promise<TransactionOutcome>;
}
export type CreateTransactionClerk = (
  env: ClientEnv,
  directory: readonly NodeId[],
) => TransactionClerk;
