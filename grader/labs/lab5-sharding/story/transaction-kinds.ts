/** Part D: the kinds of transaction that a story can run on two groups. */
import type { NodeId } from '#harness';
import type { Key, Value } from '#lab4';
import type {
  TransactionOperation,
  TransactionOutcome,
} from '../../../../labs/lab5-sharding/types.ts';
import type { ShardStory, TransactOptions } from './shard-story.ts';

/** What a transaction does with its first key, and with all the others. */
export type TransactionKind = Readonly<Record<'first' | 'others', 'read' | 'write' | 'fail'>>;

/** Transactions that write all, some or none of their keys. `fail` is a failing `cas`. */
export const TRANSACTION_KINDS: readonly TransactionKind[] = [
  { first: 'write', others: 'write' },
  { first: 'read', others: 'write' },
  { first: 'write', others: 'fail' },
  { first: 'read', others: 'read' },
  { first: 'write', others: 'read' },
  { first: 'fail', others: 'read' },
];

/**
 * Picks a kind of transaction by seed, so that any six seeds from the first cover all kinds. Give
 * each choice in a story its own `offset`, or a seed would use one kind throughout.
 */
export function varyKind(story: ShardStory, offset = 0): TransactionKind {
  const kinds = [...TRANSACTION_KINDS.slice(offset), ...TRANSACTION_KINDS.slice(0, offset)];
  return story.vary(`kind of transaction ${offset}`, kinds);
}

/** Picks keys by seed: always a and b, sometimes out of order, or with a third key. */
export const varyKeys = (story: ShardStory): readonly Key[] =>
  story.vary('keys', [
    ['a', 'b'],
    ['b', 'a'],
    ['a', 'b', 'i'],
    ['a', 'b'],
    ['e', 'b', 'a'],
  ]);

/** Lists a transaction's operations on keys that hold `values`. Each `cas` has a fresh value. */
export const createOperations = (
  story: ShardStory,
  { first, others }: TransactionKind,
  keys: readonly Key[],
  values: readonly Value[] = [],
): TransactionOperation[] =>
  keys.map((key, i) => {
    const action = i === 0 ? first : others;
    if (action === 'read') return { op: 'get', key };
    const expected = action === 'fail' ? 'no such value' : (values[i] ?? null);
    return { op: 'cas', key, expected, value: story.nextValue() };
  });

/** Runs a transaction of the given kind on keys that hold `values`. */
export const transactAs = (
  story: ShardStory,
  client: NodeId,
  kind: TransactionKind,
  keys: readonly Key[],
  values: readonly Value[],
  options?: TransactOptions,
): Promise<TransactionOutcome> =>
  story.transact(client, createOperations(story, kind, keys, values), options);
