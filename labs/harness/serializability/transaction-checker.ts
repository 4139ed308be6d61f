/**
 * Checks strict serializability: whether some serial order of the transactions is consistent with
 * every reply and with real time. In general this requires a search. Here, every write is a `cas`
 * (compare-and-swap) of a unique value, so each value identifies its writer and the value that it
 * overwrote, even without a reply. The history is valid unless the resulting dependency graph,
 * including its real-time edges, has a cycle.
 */
import type { StoreValue } from '../linearizability/history.ts';
import { findCycle } from './find-cycle.ts';
import type { Dependency, Transaction, TransactionCommand, TransactionError } from './history.ts';

/** One version of a key. Values are unique, so the key and value identify the version. */
type Version = {
  readonly key: string;
  readonly value: StoreValue;
  writer?: Transaction;
  overwriter?: Transaction;
  readonly readers: Set<Transaction>;
};

/** Checks a history incrementally. Report each call and each reply as it happens. */
export class TransactionChecker {
  /** Sorted by call time. */
  readonly #transactions: Transaction[] = [];
  readonly #versions = new Map<string, Version>();
  /** Transactions known to have taken effect, because they returned or their writes were read. */
  readonly #effective = new Set<Transaction>();
  #logicalTime = 0;

  call(client: string, operations: readonly TransactionCommand[]): Transaction {
    const call = ++this.#logicalTime;
    const txn = { client, operations, call, return: Infinity, answers: undefined };
    this.#transactions.push(txn);
    for (const operation of operations)
      if (operation.op === 'cas') this.#versionOf(operation.key, operation.value).writer = txn;
    return txn;
  }

  /** Records a reply (`answers`: the value each operation read), and returns any anomaly. */
  answer(txn: Transaction, answers: readonly StoreValue[]): TransactionError | undefined {
    txn.return = ++this.#logicalTime;
    txn.answers = answers;
    const added: Transaction[] = [];
    const error = this.#findAbortedRead(txn) ?? this.#add(txn, added);
    if (error) return error;
    // Only the added transactions have new edges, so any new cycle must pass through one of them.
    for (const start of added) {
      const dependencies = findCycle(start, this.#createSuccessorList());
      if (dependencies) return { type: 'cycle', dependencies };
    }
    return undefined;
  }

  #versionOf(key: string, value: StoreValue): Version {
    // The length prefix keeps the concatenation unambiguous.
    const id = value === null ? `null ${key}` : `${value.length} ${value}${key}`;
    let version = this.#versions.get(id);
    if (!version) this.#versions.set(id, (version = { key, value, readers: new Set() }));
    return version;
  }

  /** Detects a transaction that was reported as aborted although its write was read. */
  #findAbortedRead(writer: Transaction): TransactionError | undefined {
    if (hasWritten(writer)) return undefined;
    for (const operation of writer.operations) {
      if (operation.op !== 'cas') continue;
      const { key, value, readers } = this.#versionOf(operation.key, operation.value);
      for (const reader of readers) return { type: 'aborted', finder: reader, writer, key, value };
    }
    return undefined;
  }

  /** Adds a transaction to the graph and to `added`, then the writers of the values it read. */
  #add(txn: Transaction, added: Transaction[]): TransactionError | undefined {
    this.#effective.add(txn);
    added.push(txn);
    for (const [i, operation] of txn.operations.entries()) {
      const readValue = valueRead(txn, i);
      if (readValue === undefined) continue;
      const version = this.#versionOf(operation.key, readValue);
      const { key, value, writer, overwriter } = version;
      version.readers.add(txn);
      if (operation.op === 'cas' && hasWritten(txn)) {
        if (overwriter && overwriter !== txn)
          return { type: 'replaced-twice', writers: [overwriter, txn], key, value };
        version.overwriter = txn;
      }
      if (value === null) continue;
      if (!writer) return { type: 'invented', finder: txn, key, value };
      if (!hasWritten(writer)) return { type: 'aborted', finder: txn, writer, key, value };
      const error = this.#effective.has(writer) ? undefined : this.#add(writer, added);
      if (error) return error;
    }
    return undefined;
  }

  /**
   * Returns a function that lists a transaction's outgoing edges: data dependencies, then edges to
   * transactions called after it returned (each only once per search). Searches are short, since in
   * a valid history a transaction that has just returned can reach only those that overlap it.
   */
  #createSuccessorList(): (txn: Transaction) => Iterable<Dependency> {
    let unvisitedCount = this.#transactions.length;
    const transactions = this.#transactions;
    const listDataEdges = (txn: Transaction) => this.#listDataEdges(txn);
    return function* list(before) {
      yield* listDataEdges(before);
      for (; unvisitedCount > 0; unvisitedCount--) {
        const after = transactions[unvisitedCount - 1];
        if (!after || after.call < before.return) return;
        yield { before, after, reason: { type: 'time' } };
      }
    };
  }

  *#listDataEdges(before: Transaction): Iterable<Dependency> {
    if (!this.#effective.has(before)) return;
    for (const [i, operation] of before.operations.entries()) {
      const { key } = operation;
      const value = valueRead(before, i);
      const after = value === undefined ? undefined : this.#versionOf(key, value).overwriter;
      if (value !== undefined && after && after !== before)
        yield { before, after, reason: { type: 'replaced', key, value } };
      if (operation.op === 'get') continue;
      for (const reader of this.#versionOf(key, operation.value).readers) {
        const reason = { type: 'found', key, value: operation.value } as const;
        yield { before, after: reader, reason };
      }
    }
  }
}

/** Whether a transaction may have committed: it is pending, or every `cas` in it succeeded. */
export const hasWritten = ({
  operations,
  answers,
}: Pick<Transaction, 'operations' | 'answers'>): boolean =>
  operations.every((op, i) => op.op === 'get' || !answers || answers[i] === op.expected);

/** The value that operation `i` read. Without a reply, only a committed `cas` reveals this. */
function valueRead({ operations, answers }: Transaction, i: number): StoreValue | undefined {
  const operation = operations[i];
  if (answers) return answers[i];
  return operation?.op === 'cas' ? operation.expected : undefined;
}
