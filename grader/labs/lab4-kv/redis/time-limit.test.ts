/** Tests what commands do when their time is up. The tests decide when that is. */
import { setImmediate as settle } from 'node:timers/promises';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Key, Operation, Value } from '../../../../labs/lab4-kv/types.ts';
import { valueAfter } from '../story/index.ts';
import { runCommand, STORE_COMMANDS } from './commands.ts';
import type { Reply } from './protocol.ts';
import { StoreAccess } from './store-access.ts';

const UNCHANGED = 'CLUSTERDOWN shard 1 did not answer within 3 s; nothing was changed';
const UNCERTAIN =
  'CLUSTERDOWN shard 1 did not answer within 3 s; the command may or may not have been executed';

/** Creates a store that executes a call only on request. A key's first digit is its shard. */
function createStore() {
  const data = new Map<Key, Value>();
  const calls: { operation: Operation; execute: () => void }[] = [];
  const invoke = (_node, _method, _clerk, operation) =>
    new Promise<{ status: string; answer: Value }>((resolve) => {
      const execute = (): void => {
        const answer = data.get(operation.key) ?? null;
        data.set(operation.key, valueAfter(answer, operation));
        resolve({ status: 'ok', answer });
      };
      calls.push({ operation, execute });
    });
  const layout = { client: 'c1', shards: 8, shardOf: (key: string) => Number(key.charAt(0)) };
  const store = new StoreAccess({ invoke, isRunning: () => true }, layout);

  const send = (line: string, time = new AbortController()) => {
    const limit = { ms: 3000, signal: time.signal };
    const reply: Promise<Reply> = runCommand(STORE_COMMANDS, store, line.split(' '), limit).catch(
      (error: Error) => error.message,
    );
    const expire = async (): Promise<Reply> => {
      await settle();
      time.abort();
      return reply;
    };
    return { line, reply, expire };
  };
  const execute = async (index = 0): Promise<void> => {
    await settle();
    calls.splice(index, 1)[0]?.execute();
    await settle();
  };
  /** Executes all calls, the newest first. */
  const recover = async (): Promise<void> => {
    do await execute(-1);
    while (calls.length > 0);
  };
  return { data, calls, send, execute, recover };
}

test.each(['INCR 1', 'APPEND 1 x'])('%s never writes if its read was late', async (line) => {
  const { data, send, recover } = createStore();
  expect(await send(line).expire()).toBe(UNCHANGED);
  await recover();
  expect(data.get('1')).toBe(null);
});

test('an INCR whose write is under way may have been executed', async () => {
  const { data, send, execute, recover } = createStore();
  const command = send('INCR 1');
  await execute();
  expect(await command.expire()).toBe(UNCERTAIN);
  await recover();
  expect(data.get('1')).toBe('1');
});

test('commands that wait for a clerk or a key fail in time, and are never sent', async () => {
  const { data, calls, send, recover } = createStore();
  for (let n = 0; n < 10; n++) send(`INCR 1-${n}`);
  const waiting = [send('INCR 1-0'), send('SET 1-late x')];
  for (const { expire } of waiting) expect(await expire()).toBe(UNCHANGED);
  expect(calls).toHaveLength(10);
  await recover();
  expect([data.get('1-0'), data.has('1-late')]).toEqual(['1', false]);
});

test("a pipelined command whose time is already up doesn't blame its shard", async () => {
  const { calls, send } = createStore();
  const time = new AbortController();
  time.abort();
  expect(await send('SET 2 x', time).reply).toBe(
    "CLUSTERDOWN the command's turn did not come within 3 s; nothing was changed",
  );
  expect(calls).toEqual([]);
});

test('the keys of a DEL share one limit', async () => {
  const { data, send, execute, recover } = createStore();
  for (const key of ['1a', '1b', '2']) data.set(key, 'x');
  const command = send('DEL 1a 1b 2');
  await execute(1);
  expect(await command.expire()).toBe(
    'CLUSTERDOWN shard 1 did not answer within 3 s; may or may not have been deleted: "1a"; ' +
      'not deleted: "1b"; deleted: "2"',
  );
  await recover();
  expect(data.get('1b')).toBe('x');
});

test("a write that outlives its command doesn't overwrite the next one", async () => {
  const { data, send, recover } = createStore();
  expect(await send('SET 1 old').expire()).toBe(UNCERTAIN);
  const next = send('SET 1 new');
  await recover();
  expect([await next.reply, data.get('1')]).toEqual([{ status: 'OK' }, 'new']);
});

test('in any order of calls and timeouts, each reply tells the truth', async () => {
  const step = fc.tuple(fc.constantFrom('send', 'execute', 'expire'), fc.nat(20));
  const tellsTruth = fc.asyncProperty(fc.array(step, { size: 'medium' }), async (steps) => {
    const { data, calls, send, execute, recover } = createStore();
    const commands: ReturnType<typeof send>[] = [];
    for (const [action, n] of steps) {
      if (action === 'send') commands.push(send(`APPEND 1-${n % 2} <${commands.length}>`));
      else if (action === 'execute') await execute(n % (calls.length || 1));
      else await commands[n % commands.length]?.expire();
    }
    await recover();
    for (const { line, reply } of commands) {
      const [, key, mark] = line.split(' ');
      const copies = (data.get(key) ?? '').split(mark).length - 1;
      // This store executes every call that it gets.
      expect(copies).toBe((await reply) === UNCHANGED ? 0 : 1);
    }
  });
  await fc.assert(tellsTruth, { seed: 1 });
});
