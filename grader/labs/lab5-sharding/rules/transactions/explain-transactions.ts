/** Explains why a history isn't strictly serializable, using only the calls and their results. */
import {
  hasWritten,
  type Dependency,
  type Millis,
  type Transaction,
  type TransactionError,
} from '#harness';
import { formatKey, formatValue } from '#kit/lab4';
import type { Key, Value } from '#lab4';
import { formatMs } from '../../../../kit/values.ts';

export const TRANSACTION_RULES = [
  'tx/nothing-invented',
  'tx/aborted-writes-nothing',
  'tx/no-lost-update',
  'tx/all-or-nothing',
  'tx/keeps-writes',
  'tx/fresh-answers',
] as const;

/** When a transaction started and when it returned. */
export type Times = { readonly at: Millis; readonly endedAt?: Millis };
export type History = ReadonlyMap<Transaction, Times>;

export type Explanation = {
  readonly rule: (typeof TRANSACTION_RULES)[number];
  readonly text: string;
  /** The transactions that prove the violation. */
  readonly transactions: readonly Transaction[];
};

export const formatFound = (key: Key, value: Value): string =>
  `${formatKey(key)} = ${formatValue(value)}`;

export function explainError(error: TransactionError, history: History): Explanation {
  if (error.type === 'cycle') return explainCycle(error.dependencies, history);
  const found = formatFound(error.key, error.value);
  if (error.type === 'invented') {
    const text = `${error.finder.client} found ${found}, but no client wrote that value.`;
    return { rule: 'tx/nothing-invented', text, transactions: [error.finder] };
  }
  if (error.type === 'aborted') {
    const { finder, writer } = error;
    const name = createNamer([finder, writer], history);
    const text =
      `${name(finder)} found ${found}, but ${name(writer)} should not have written that: a cas ` +
      'in its transaction did not find the expected value.';
    return {
      rule: 'tx/aborted-writes-nothing',
      text,
      transactions: [...new Set([writer, finder])],
    };
  }
  const [first, second] = error.writers;
  const name = createNamer(error.writers, history);
  const action =
    error.value === null
      ? `found key ${formatKey(error.key)} unset and wrote to it`
      : `replaced ${found}`;
  const text = `${name(first)} and ${name(second)} both ${action}, so one write was lost.`;
  return { rule: 'tx/no-lost-update', text, transactions: error.writers };
}

/** Names transactions by client, as `c1`, or as `c1 (at 431 ms)` if that would be ambiguous. */
function createNamer(all: readonly Transaction[], history: History): (one: Transaction) => string {
  const areClientsDistinct = new Set(all.map(({ client }) => client)).size === new Set(all).size;
  return (one) =>
    areClientsDistinct ? one.client : `${one.client} (at ${formatMs(history.get(one)?.at ?? 0)})`;
}

function explainCycle(cycle: readonly Dependency[], history: History): Explanation {
  const returned = findReappearedValue(cycle, history);
  if (returned) return returned;
  const transactions = cycle.map(({ before }) => before);
  const name = createNamer(transactions, history);
  const isStale = cycle.some((dependency) => isStaleRead(dependency, transactions));
  return {
    rule: isStale ? 'tx/fresh-answers' : 'tx/all-or-nothing',
    text: `${cycle.map((one) => describeDependency(one, name)).join('. ')}.`,
    transactions,
  };
}

/**
 * Whether a transaction found a value that had been replaced by an acknowledged write before it
 * began. A torn read's cycle can depend on real time too, but its writes overlap the read.
 */
function isStaleRead(
  { before: reader, reason }: Dependency,
  cycle: readonly Transaction[],
): boolean {
  if (reason.type !== 'replaced') return false;
  return cycle.some(
    (writer) =>
      writer.return < reader.call &&
      hasWritten(writer) &&
      writer.operations.some(({ op, key }) => op === 'cas' && key === reason.key),
  );
}

function describeDependency(
  { before, after, reason }: Dependency,
  name: (one: Transaction) => string,
): string {
  const [earlier, later] = [name(before), name(after)];
  if (reason.type === 'time') return `${earlier} finished before ${later} started`;
  const found = formatFound(reason.key, reason.value);
  return reason.type === 'found'
    ? `${later} found ${found}, which ${earlier} wrote`
    : `${earlier} found ${found}, which ${later} replaced`;
}

/** Detects a read of a key's old value after an earlier read had already seen the new one. */
function findReappearedValue(
  cycle: readonly Dependency[],
  history: History,
): Explanation | undefined {
  for (const { before: last, after: writer, reason } of cycle) {
    if (reason.type !== 'replaced') continue;
    const { key, value } = reason;
    const written = writer.operations.find((one) => one.key === key && one.op === 'cas');
    if (written?.op !== 'cas') continue;
    const finder = [...history.keys()].find(
      ({ operations, answers, return: end }) =>
        end < last.call &&
        operations.some((one, i) => one.key === key && answers?.[i] === written.value),
    );
    if (!finder) continue;
    const name = createNamer([finder, last], history);
    const text =
      `${name(finder)} found ${formatFound(key, written.value)}. Later ${name(last)} found ` +
      `${formatFound(key, value)}, which had been replaced by then.`;
    return { rule: 'tx/keeps-writes', text, transactions: [finder, last] };
  }
  return undefined;
}
