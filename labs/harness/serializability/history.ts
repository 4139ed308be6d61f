/** Types for transaction histories, as observed by clients, and for the anomalies in them. */
import type { StoreCommand, StoreValue } from '../linearizability/history.ts';

/**
 * A read or a compare-and-swap. Every `cas` in a history must write a unique, non-null value, so
 * that each value identifies its writer.
 */
export type TransactionCommand = Extract<StoreCommand, { readonly op: 'get' | 'cas' }>;

/**
 * A group of operations on distinct keys that take effect atomically. If any `cas` finds an
 * unexpected value, the transaction writes nothing.
 */
export type Transaction = {
  readonly client: string;
  readonly operations: readonly TransactionCommand[];
  /** The logical time of the call. */
  readonly call: number;
  /** Infinity while pending: the transaction may take effect any time after its call, or never. */
  return: number;
  /** The value that each operation read, or undefined if the client got no reply. */
  answers: readonly StoreValue[] | undefined;
};

/** Why one transaction must precede a different one in every serial order. */
export type Reason =
  /** The later transaction read a value that the earlier one wrote. */
  | { readonly type: 'found'; readonly key: string; readonly value: StoreValue }
  /** The earlier transaction read a value that the later one overwrote. */
  | { readonly type: 'replaced'; readonly key: string; readonly value: StoreValue }
  /** The earlier transaction returned before the later one was called. */
  | { readonly type: 'time' };

export type Dependency = {
  readonly before: Transaction;
  readonly after: Transaction;
  readonly reason: Reason;
};

export type TransactionError =
  /** `finder` read a value that was never written. */
  | {
      readonly type: 'invented';
      readonly finder: Transaction;
      readonly key: string;
      readonly value: StoreValue;
    }
  /** `finder` read a value from a transaction that aborted because a `cas` failed. */
  | {
      readonly type: 'aborted';
      readonly finder: Transaction;
      readonly writer: Transaction;
      readonly key: string;
      readonly value: StoreValue;
    }
  /** Two transactions overwrote the same value (a lost update). */
  | {
      readonly type: 'replaced-twice';
      readonly writers: readonly [Transaction, Transaction];
      readonly key: string;
      readonly value: StoreValue;
    }
  /** The dependencies form a cycle. */
  | { readonly type: 'cycle'; readonly dependencies: readonly Dependency[] };
