/** Given. The lab's message formats, interfaces, disk layout and constants. */
import type { Env, Millis, NodeId, Plain } from '#harness';

// ---- Messages. The grader reads kind, id, method, args and result. ----
// ---- `id` and `extra` are yours to design. ----

/** Up to 128 characters. */
export type CallId = string;
export type RequestMessage = {
  kind: 'request';
  id: CallId;
  method: string;
  args: Plain;
  extra?: Plain;
};
export type ReplyMessage = { kind: 'reply'; id: CallId; result: Result; extra?: Plain };
/** For anything else that your client and server need to tell each other. */
export type NoteMessage = { kind: 'note'; extra: Plain };
export type Message = RequestMessage | ReplyMessage | NoteMessage;

/** Checks that a received value is a well-formed message. The network can deliver anything. */
export function isMessage(message: unknown): message is Message {
  if (typeof message !== 'object' || message === null) return false;
  const { kind, id, method, args, result, extra } = message as Record<string, unknown>;
  const named = typeof id === 'string' && id.length <= 128;
  if (kind === 'request') return named && typeof method === 'string' && args !== undefined;
  if (kind === 'reply') return named && isResult(result);
  return kind === 'note' && extra !== undefined;
}

function isResult(result: unknown): result is Result {
  if (typeof result !== 'object' || result === null) return false;
  const { status, value, reason } = result as Record<string, unknown>;
  return (
    (status === 'ok' && value !== undefined) ||
    (status === 'refused' && reason === 'no-such-method')
  );
}

// ---- Call outcomes. ----

/** A definite outcome, reported by the server. */
export type Result<V = Plain> =
  /** The call was executed and returned `value`. */
  | { status: 'ok'; value: V }
  /** The call was not executed and never will be. */
  | { status: 'refused'; reason: 'no-such-method' };
/** A result, or `unknown`: the call may or may not have been executed, and may still be. */
export type Outcome<V = Plain> = Result<V> | { status: 'unknown' };

export interface Client {
  /**
   * Resolves within `within` ms (DEADLINE by default; immediately if 0) and never rejects. The
   * application may modify `args` as soon as `call` returns.
   */
  call<M extends Method>(
    to: NodeId,
    method: M,
    args: Args<M>,
    options?: { within?: Millis },
  ): Promise<Outcome<Value<M>>>;
}

export interface DurableClient {
  /**
   * Records an intent. Once `intend` returns, the client makes the call with these `args`, even if
   * it crashes. Does nothing if the intent already exists.
   */
  intend<M extends Method>(intent: string, to: NodeId, method: M, args: Args<M>): void;
  /**
   * Resolves with the intent's outcome once it is known, and with the same outcome after every
   * restart. There is no deadline, so the outcome is never 'unknown'. The behavior is unspecified
   * if the intent doesn't exist or has been forgotten.
   */
  outcome(intent: string): Promise<Result>;
  /**
   * Declares that the application no longer needs the outcome. If the intent has finished, the
   * client and the server may both discard it. An unfinished intent is still carried out, even
   * after a crash, and is discarded when its outcome arrives.
   */
  forget(intent: string): void;
}

// ---- The bank. `memo` is a label that the application gives each call. Memos are unique. ----

export type Bank = {
  /** Returns an account's balance, without changing the ledger. */
  balance(args: { memo: string; account: Account }): { balance: number };
  deposit(args: { memo: string; account: Account; amount: number }): {
    receipt: number;
    balance: number;
  };
  /** Moves money if `from` has sufficient funds. */
  transfer(args: {
    memo: string;
    from: Account;
    to: Account;
    amount: number;
  }): { status: 'done'; receipt: number } | { status: 'declined'; balance: number };
  /** Replaces the account's owner and returns the previous one. */
  setOwner(args: { memo: string; account: Account; owner: string }): { previous: string | null };
  /** Part C. */
  putPayment(args: { memo: string } & Payment): PutReply;
};
export type Method = keyof Bank;
export type Args<M extends Method> = Parameters<Bank[M]>[0];
export type Value<M extends Method> = ReturnType<Bank[M]>;
/** Account, payment and intent names can be any string but `__proto__`, even `constructor`. */
export type Account = string;
export type PaymentId = string;
export type Payment = { payment: PaymentId; from: Account; to: Account; amount: number };
export type PutReply =
  /** Paid, by this call or by an identical earlier payment. The receipt is the same either way. */
  | { status: 'paid'; receipt: number }
  /** Insufficient funds. The payment isn't stored, so it may be submitted again. */
  | { status: 'declined'; balance: number }
  /** The ID belongs to a different payment, whose receipt is returned. No money moves. */
  | { status: 'conflict'; receipt: number };

export type Books = {
  balances: { [account: Account]: number };
  owners: { [account: Account]: string };
  payments: { [payment: PaymentId]: Payment & { receipt: number } };
  /** The total number of ledger entries ever made. */
  receipts: number;
  /** The 32 most recent entries, oldest first. */
  lastPage: readonly Entry[];
};
export type Entry = { receipt: number; method: string; memo: string };

export interface Service {
  readonly initial: Books;
  offers(method: string): boolean;
  /**
   * The slow phase of a call, which stands for parsing, validation and waiting on other services.
   * It has no side effects, so it is safe to repeat.
   */
  begin(method: string, args: Plain): Promise<Step>;
}
/**
 * The fast phase of a call: a pure function from the ledger to the updated ledger and the call's
 * return value. A read returns the same ledger. Every other call adds one entry, even if it is
 * declined or conflicts, because its result must never change.
 */
export type Step = (books: Books) => { books: Books; value: Plain };

// ---- The disk. `books` (the ledger) has a fixed format; you design `memory`. ----

export interface ServerCells {
  books: Books;
  memory: Plain;
}
export interface ClientCells {
  memory: Plain;
}
export type ServerEnv = Env<{}, ServerCells>;
export type ClientEnv = Env<{}, ClientCells>;
/** Part E: one secret for each peer. */
export type Keys = { readonly [peer: NodeId]: string };

/** The default for `within`, in ms. */
export const DEADLINE = 10_000;
/** The longest a client may go without sending to the server of a pending call, in ms. */
export const MAX_SILENCE = 2_000;
/** The maximum number of calls that are pending on one client at a time. */
export const MAX_OPEN = 16;
/**
 * In scenarios that measure memory, a client makes at most this many other calls while one call is
 * pending.
 */
export const MAX_SPAN = 64;
