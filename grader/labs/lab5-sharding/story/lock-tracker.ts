/** Finds the locks that steps D1 and D2 allow a transaction to leave behind. */
import type { EventOf, Millis, NodeId, Plain, TraceEvent } from '#harness';
import type { Key } from '#lab4';
import { isFields, toText } from '../../../kit/values.ts';

/** A transaction's default time limit, which is that of a Lab 4 call. */
const DEADLINE: Millis = 10_000;
/** A clerk that has less time than this until its deadline may not manage to release a lock. */
const RELEASE_TIME: Millis = 1000;

/** `endsAt` is its deadline, or the time at which it returned `unknown` or its client crashed. */
type Transaction = { readonly client: NodeId; readonly keys: readonly Key[]; endsAt: Millis };

/** One transaction's locks in one shard. They're `late` if a prepare took effect after the end. */
type Lock = {
  readonly keys: readonly Key[];
  readonly transaction: Transaction | undefined;
  /** The prepare requests that the network hasn't dropped. */
  readonly prepares: Set<EventOf<'send'>['id']>;
  state: 'requested' | 'held' | 'refused' | 'released' | 'late';
};

const listKeys = (operations: Plain | undefined): Key[] =>
  (Array.isArray(operations) ? (operations as readonly Plain[]) : [])
    .filter(isFields)
    .flatMap(({ key }) => (typeof key === 'string' ? [key] : []));

export class LockTracker {
  /** By call number. */
  readonly #transactions = new Map<number, Transaction>();
  /** By transaction ID and shard. */
  readonly #locks = new Map<string, Lock>();
  /** The lock that each request is about, by sender and RPC number. */
  readonly #requests = new Map<string, Lock>();

  observe(event: TraceEvent): void {
    if (event.type === 'send') this.#observeMessage(event);
    if (event.type === 'drop')
      for (const lock of this.#locks.values()) lock.prepares.delete(event.id);
    if (event.type === 'invoke' && event.method === 'transact') {
      const [, operations, options] = event.args;
      const within = Number((isFields(options) ? options['within'] : undefined) ?? DEADLINE);
      const transaction = { client: event.node, keys: listKeys(operations) };
      this.#transactions.set(event.call, { ...transaction, endsAt: event.at + within });
    }
    if (event.type === 'return' && isFields(event.value) && event.value['status'] === 'unknown') {
      const transaction = this.#transactions.get(event.call);
      if (transaction) transaction.endsAt = event.at;
    }
    if (event.type === 'crash')
      for (const transaction of this.#transactions.values())
        if (transaction.client === event.node) transaction.endsAt = event.at;
  }

  #observeMessage({ id: messageId, node, to, message }: EventOf<'send'>): void {
    if (!isFields(message)) return;
    const { method, call, args, reply } = message;
    const isPrepare = method === 'PrepareTransaction';
    if (!isPrepare && method !== 'DecideTransaction') return;
    if (isFields(args)) {
      const id = `${toText(args['id'])} ${toText(args['shard'])}`;
      if (isPrepare) this.#request(id, node, listKeys(args['operations']));
      const lock = this.#locks.get(id);
      if (isPrepare) lock?.prepares.add(messageId);
      if (lock) this.#requests.set(`${node} ${toText(call)}`, lock);
      return;
    }
    const lock = this.#requests.get(`${to} ${toText(call)}`);
    if (!lock || !isFields(reply)) return;
    const { status } = reply;
    const isOver = lock.state === 'released' || lock.state === 'late';
    if (status === 'ok') lock.state = 'released';
    if (status === 'prepared') lock.state = isOver ? 'late' : 'held';
    if (status === 'locked' && !isOver) lock.state = 'refused';
  }

  #request(id: string, client: NodeId, keys: readonly Key[]): void {
    const known = this.#locks.get(id);
    if (known?.state === 'refused') known.state = 'requested';
    if (known) return;
    const transaction = [...this.#transactions.values()].findLast(
      (one) => one.client === client && keys.every((key) => one.keys.includes(key)),
    );
    this.#locks.set(id, { keys, transaction, prepares: new Set(), state: 'requested' });
  }

  /** Whether a transaction has been refused a lock, or is asking for one that a rival holds. */
  get hasConflict(): boolean {
    const locks = [...this.#locks.values()];
    const heldKeys = locks.flatMap(({ state, keys }) => (state === 'held' ? keys : []));
    return locks.some(
      ({ state, keys }) =>
        state === 'refused' ||
        (state === 'requested' && keys.some((key) => heldKeys.includes(key))),
    );
  }

  /** Whether the key may have a lock that its own clerk no longer has to release. */
  isAbandoned(key: Key, now: Millis): boolean {
    return [...this.#locks.values()].some(({ keys, transaction, prepares, state }) => {
      const mayBeHeld = state === 'held' || (state === 'requested' && prepares.size > 0);
      const hasEnded = transaction !== undefined && transaction.endsAt < now + RELEASE_TIME;
      return keys.includes(key) && (state === 'late' || (mayBeHeld && hasEnded));
    });
  }
}
