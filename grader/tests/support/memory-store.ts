/** A sharded store in memory, with transactions, for testing the Redis port without a cluster. */
import type { Plain } from '#harness';
import type { Key, Operation, Value } from '../../../labs/lab4-kv/types.ts';
import { createService } from '../../labs/lab4-kv/redis/create-service.ts';
import { StoreAccess } from '../../labs/lab4-kv/redis/store-access.ts';
import { valueAfter } from '../../labs/lab4-kv/story/index.ts';

/** Keys that start with a, b, … h are in shards 0, 1, … 7. */
const LAYOUT = { client: 'c1', shards: 8, shardOf: (key: Key) => (key.charCodeAt(0) + 7) % 8 };

/** @param before runs ahead of each call, and can delay it */
export function createMemoryStore(
  before: (operations: readonly Operation[]) => unknown = () => {},
  noTransactions?: string,
) {
  const data = new Map<Key, Value>();
  /** The calls that were executed, in order. */
  const calls: (readonly Operation[])[] = [];
  const invoke = async (_node: string, method: string, ...args: Plain[]): Promise<Plain> => {
    const operations = [args[1]].flat() as Operation[];
    await before(operations);
    calls.push(operations);
    const answers = operations.map(({ key }) => data.get(key) ?? null);
    if (operations.every((one, i) => one.op !== 'cas' || one.expected === answers[i]))
      for (const [i, one] of operations.entries()) data.set(one.key, valueAfter(answers[i], one));
    return method === 'call' ? { status: 'ok', answer: answers[0] } : { status: 'ok', answers };
  };
  const layout = { ...LAYOUT, hasTransactions: noTransactions === undefined };
  const store = new StoreAccess({ invoke, isRunning: () => true }, layout);
  const added = new Map([['KILL', { usage: 'node', answer: () => 'killed' }]]);
  return { data, calls, service: createService(store, added, noTransactions) };
}
