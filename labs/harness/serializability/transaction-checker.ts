/**
 * Checks strict serializability: whether some serial order of the transactions is consistent with
 * every reply and with real time. In general this requires a search. Here, every write is a `cas`
 * of a unique value, so each value identifies its writer and the value that it replaced, even if
 * the client got no reply. That gives a dependency graph, and the history is valid unless the
 * graph, including its real-time edges, has a cycle.
 */
import type { StoreValue } from '../linearizability/history.ts';
import { findCycle } from './find-cycle.ts';
import type { Dependency, Transaction, TransactionCommand, TransactionError } from './history.ts';

/** One version of a key. Values are unique, so the key and value identify the version. */
type Version = {
  readonly key: string;
  readonly value: StoreValue;
  writer?: Transaction;
  replacer?: Transaction;
  readonly finders: Set<Transaction>;
};

/** Checks a history incrementally. Report each call and each reply as it happens. */
export class TransactionChecker {
  /** Sorted by call time. */
  readonly #transactions: Transaction[] = [];
  readonly #versions = new Map<string, Version>();
  /** Transactions known to have taken effect, because they returned or their writes were read. */
  readonly #certain = new Set<Transaction>();
  #logicalTime = 0;

  call(client: string, operations: readonly TransactionCommand[]): Transaction {
    const call = ++this.#logicalTime;
    const one = { client, operations, call, return: Infinity, answers: undefined };
    this.#transactions.push(one);
    for (const operation of operations)
      if (operation.op === 'cas') this.#versionOf(operation.key, operation.value).writer = one;
    return one;
  }

  /** Records a transaction's reply, and returns the anomaly that it reveals, if any. */
  answer(one: Transaction, answers: readonly StoreValue[]): TransactionError | undefined {
    one.return = ++this.#logicalTime;
    one.answers = answers;
    const added: Transaction[] = [];
    const error = this.#findAbortedRead(one) ?? this.#add(one, added);
    if (error) return error;
    // Only the added transactions have new edges, so any new cycle must pass through one of them.
    for (const start of added) {
      const dependencies = findCycle(start, this.#createSuccessorList());
      if (dependencies) return { type: 'cycle', dependencies };
    }
    return undefined;
  }

  #versionOf(key: string, value: StoreValue): Version {
    const id = value === null ? `null ${key}` : `${value.length} ${value}${key}`;
    let version = this.#versions.get(id);
    if (!version) this.#versions.set(id, (version = { key, value, finders: new Set() }));
    return version;
  }

  /** Detects a transaction that was reported as aborted although its write was read. */
  #findAbortedRead(writer: Transaction): TransactionError | undefined {
    if (hasWritten(writer)) return undefined;
    for (const operation of writer.operations) {
      if (operation.op !== 'cas') continue;
      const { key, value, finders } = this.#versionOf(operation.key, operation.value);
      for (const finder of finders) return { type: 'aborted', finder, writer, key, value };
    }
    return undefined;
  }

  /** Records a transaction's reads and overwrites, and recursively adds their writers. */
  #add(one: Transaction, added: Transaction[]): TransactionError | undefined {
    this.#certain.add(one);
    added.push(one);
    for (const [i, operation] of one.operations.entries()) {
      const found = foundBy(one, i);
      if (found === undefined) continue;
      const version = this.#versionOf(operation.key, found);
      const { key, value, writer, replacer } = version;
      version.finders.add(one);
      if (operation.op === 'cas' && hasWritten(one)) {
        if (replacer && replacer !== one)
          return { type: 'replaced-twice', writers: [replacer, one], key, value };
        version.replacer = one;
      }
      if (value === null) continue;
      if (!writer) return { type: 'invented', finder: one, key, value };
      if (!hasWritten(writer)) return { type: 'aborted', finder: one, writer, key, value };
      const error = this.#certain.has(writer) ? undefined : this.#add(writer, added);
      if (error) return error;
    }
    return undefined;
  }

  /**
   * Returns a function that lists a transaction's successors, yielding each real-time successor
   * only once per search. In a valid history, all successors of a transaction that has just
   * returned overlap it, so the search is short.
   */
  #createSuccessorList(): (one: Transaction) => Iterable<Dependency> {
    let end = this.#transactions.length;
    const transactions = this.#transactions;
    const listByValue = (one: Transaction) => this.#listByValue(one);
    return function* list(before) {
      yield* listByValue(before);
      for (; end > 0; end--) {
        const after = transactions[end - 1];
        if (!after || after.call < before.return) return;
        yield { before, after, reason: { type: 'time' } };
      }
    };
  }

  *#listByValue(before: Transaction): Iterable<Dependency> {
    if (!this.#certain.has(before)) return;
    for (const [i, operation] of before.operations.entries()) {
      const { key } = operation;
      const value = foundBy(before, i);
      const after = value === undefined ? undefined : this.#versionOf(key, value).replacer;
      if (value !== undefined && after && after !== before)
        yield { before, after, reason: { type: 'replaced', key, value } };
      if (operation.op === 'get') continue;
      for (const finder of this.#versionOf(key, operation.value).finders) {
        const reason = { type: 'found', key, value: operation.value } as const;
        yield { before, after: finder, reason };
      }
    }
  }
}

/** Whether a transaction commits, assuming that it takes effect: no `cas` is known to fail. */
export const hasWritten = ({
  operations,
  answers,
}: Pick<Transaction, 'operations' | 'answers'>): boolean =>
  operations.every((one, i) => one.op === 'get' || !answers || answers[i] === one.expected);

/** The value that operation `i` read. Without a reply, only a committed `cas` reveals this. */
function foundBy({ operations, answers }: Transaction, i: number): StoreValue | undefined {
  const operation = operations[i];
  if (answers) return answers[i];
  return operation?.op === 'cas' ? operation.expected : undefined;
}
