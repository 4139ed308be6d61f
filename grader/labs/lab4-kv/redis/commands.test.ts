import { expect, test } from 'vitest';
import type { Key, Operation, Value } from '../../../../labs/lab4-kv/types.ts';
import { valueAfter } from '../story/index.ts';
import { runCommand, STORE_COMMANDS } from './commands.ts';
import { RedisError, type Reply } from './protocol.ts';
import { NoAnswer, StoreAccess } from './store-access.ts';

const NO_LIMIT = { ms: 0, signal: new AbortController().signal };

/** Creates an in-memory store that calls `before` ahead of each operation. */
function createStore(before: (operation: Operation, data: Map<Key, Value>) => void = () => {}) {
  const data = new Map<Key, Value>();
  const invoke = async (_node, _method, _clerk, operation) => {
    before(operation, data);
    const answer = data.get(operation.key) ?? null;
    data.set(operation.key, valueAfter(answer, operation));
    return { status: 'ok', answer };
  };
  const layout = { client: 'c1', shards: 1, shardOf: () => 0 };
  const store = new StoreAccess({ invoke, isRunning: () => true }, layout);
  return async (...command: string[]): Promise<Reply> => {
    try {
      return await runCommand(STORE_COMMANDS, store, command, NO_LIMIT);
    } catch (error) {
      if (error instanceof RedisError) return { error: error.message };
      throw error;
    }
  };
}

const OK = { status: 'OK' };

test('commands behave as they do in Redis', async () => {
  const run = createStore();
  expect(await run('get', 'x')).toBe(null);
  expect(await run('SET', 'x', 'a')).toEqual(OK);
  expect(await run('SET', 'x', 'b', 'nx')).toBe(null);
  expect(await run('SET', 'y', 'b', 'NX')).toEqual(OK);
  expect(await run('APPEND', 'x', 'bc')).toBe(3);
  expect(await run('MGET', 'x', 'y', 'z')).toEqual(['abc', 'b', null]);
  expect(await run('DEL', 'x', 'y', 'z')).toBe(2);
  expect(await run('INCR', 'x')).toBe(1);
  expect(await run('INCR', 'x')).toBe(2);
  expect(await run('GET', 'x')).toBe('2');
});

test('INCR retries if another client writes between its two operations', async () => {
  let others = 3;
  const run = createStore(({ op, key }, data) => {
    if (op === 'cas' && others-- > 0) data.set(key, String(Number(data.get(key)) + 10));
  });
  expect(await run('INCR', 'x')).toBe(31);
  expect(await run('GET', 'x')).toBe('31');
});

test('concurrent INCRs of one key take turns instead of retrying', async () => {
  let operations = 0;
  const run = createStore(() => operations++);
  const replies = await Promise.all([1, 2, 3, 4].map(() => run('INCR', 'x')));
  expect({ replies, operations }).toEqual({ replies: [1, 2, 3, 4], operations: 8 });
});

test('a DEL that partly fails accounts for every key', async () => {
  const run = createStore(({ key }) => {
    if (key.startsWith('e')) throw new NoAnswer('CLUSTERDOWN silence', key === 'egg');
  });
  await run('SET', 'apple', '1');
  expect(await run('DEL', 'apple', 'egg', 'elm', 'a b', 'apple')).toEqual({
    error:
      'CLUSTERDOWN silence; deleted: "apple"; may or may not have been deleted: "egg"; ' +
      'not deleted: "elm"; did not exist: "a b"',
  });
});

test('concurrent appends respect the value size limit', async () => {
  const run = createStore();
  await Promise.all(Array.from({ length: 7 }, () => run('APPEND', 'x', 'v'.repeat(250))));
  expect(await run('STRLEN', 'x')).toBe(1000);
});

test.each([
  [['INCR', 'text'], 'ERR value is not an integer or out of range'],
  [['INCR', 'large'], 'ERR increment or decrement would overflow'],
  [['INCRBY', 'x', '1e-20'], 'ERR value is not an integer or out of range'],
  [['GET'], 'ERR wrong number of arguments. Use: GET key'],
  [['SET', 'x', 'a', 'EX', '10'], 'ERR wrong number of arguments. Use: SET key value [NX]'],
  [['SET', 'x', 'a', 'XX'], 'ERR the only supported SET option is NX'],
  [['GET', 'k'.repeat(65)], 'ERR keys must be 1 to 64 ASCII characters'],
  [['GET', ''], 'ERR keys must be 1 to 64 ASCII characters'],
  [['GET', '\xe4'], 'ERR keys must be 1 to 64 ASCII characters'],
  [['GET', '__proto__'], 'ERR __proto__ is not allowed as a key'],
  [['SET', 'x', 'v'.repeat(257)], 'ERR a command can write at most 256 ASCII characters'],
  [['APPEND', 'long', 'v'.repeat(256)], 'ERR values are limited to 1000 characters'],
  [['SELECT', '1'], 'ERR this store has only database 0'],
  [
    ['constructor'],
    expect.stringContaining("ERR unknown command 'constructor'. Supported commands: GET"),
  ],
])('%j is rejected: %s', async (command, error) => {
  const run = createStore();
  await run('SET', 'text', '1x');
  await run('SET', 'large', String(2n ** 63n - 1n));
  for (let i = 0; i < 3; i++) await run('APPEND', 'long', 'v'.repeat(250));
  expect(await run(...command)).toEqual({ error });
});
