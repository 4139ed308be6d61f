/** Pure functions for a shard whose keys can be locked by transactions. */
import type { Args, Plain } from '#harness';
import { start as kvNode, type Key, type Kv, type KvState } from '#lab4';
import type {
  ShardProtocol,
  TransactionId,
  TransactionOperation,
} from '../../../../../labs/lab5-sharding/types.ts';

const { kv } = kvNode;

/** Locks the keys of these operations. The `cas` operations are the pending writes. */
type Lock = { readonly id: TransactionId; readonly operations: readonly TransactionOperation[] };
export type LockingState = {
  readonly store: KvState;
  readonly locks: readonly Lock[];
  /** For each clerk, the highest sequence number for which this shard has received a decision. */
  readonly lastDecided: { readonly [clerkId: string]: number };
};
export type PrepareArgs = Args<ShardProtocol, 'PrepareTransaction'>;
export type DecideArgs = Args<ShardProtocol, 'DecideTransaction'>;
type Applied = { state: LockingState; reply: Plain };

export function parseId(id: TransactionId): { clerkId: string; sequenceNum: number } {
  const separator = id.lastIndexOf('#');
  return { clerkId: id.slice(0, separator), sequenceNum: Number(id.slice(separator + 1)) };
}

function findLock(state: LockingState, key: Key): Lock | undefined {
  return state.locks.find((lock) => lock.operations.some((operation) => operation.key === key));
}

/** Locks either all of the keys or none, and returns their values. */
export function prepare(state: LockingState, { id, operations }: PrepareArgs): Applied {
  const { clerkId, sequenceNum } = parseId(id);
  if (sequenceNum <= (state.lastDecided[clerkId] ?? 0)) return { state, reply: { status: 'over' } };
  for (const { key } of operations) {
    const lock = findLock(state, key);
    if (lock && lock.id !== id) return { state, reply: { status: 'locked', by: lock.id } };
  }
  const answers = operations.map(({ key }) => kv.read(state.store, key));
  const locks = [...state.locks.filter((lock) => lock.id !== id), { id, operations }];
  return { state: { ...state, locks }, reply: { status: 'prepared', answers } };
}

/** Makes a transaction's writes if it commits, and releases its lock either way. */
export function decide(state: LockingState, { id, commit }: DecideArgs): Applied {
  const pending = state.locks.find((lock) => lock.id === id)?.operations ?? [];
  let { store } = state;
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

/** Lab 4's `kv` functions, for a state with locks. */
export const lockingKv: Kv = {
  empty: { store: kv.empty, locks: [], lastDecided: {} },
  answerRequest(state: LockingState, request) {
    const lock = findLock(state, request.operation.key);
    if (lock) return { state, reply: { status: 'unknown', by: lock.id } };
    const { state: store, reply } = kv.answerRequest(state.store, request);
    return { state: { ...state, store }, reply };
  },
  openSession(state: LockingState, clientId) {
    return { ...state, store: kv.openSession(state.store, clientId) };
  },
  read(state: LockingState, key) {
    return kv.read(state.store, key);
  },
};
