/** Tests what a comparison with Redis can't: limits, timeouts and races between connections. */
import { setImmediate as settle } from 'node:timers/promises';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Operation } from '../../../../labs/lab4-kv/types.ts';
import { Connection, type Service } from '../../../labs/lab4-kv/redis/connection.ts';
import { createMemoryStore } from '../../support/memory-store.ts';

/** Returns a function that sends commands, and resolves to the last reply on one line. */
function connect(service: Service, time = new AbortController()) {
  const connection = new Connection(service);
  return async (...lines: string[]): Promise<string> => {
    let reply = '';
    for (const line of lines)
      reply = await connection.run(line.split(' '), { ms: 3000, signal: time.signal });
    return reply
      .replaceAll(/\$\d+\r\n/g, '')
      .replaceAll('\r\n', ' ')
      .trim();
  };
}

const TRANSFER = ['MULTI', 'DECRBY ann 30', 'INCRBY eve 30', 'EXEC'];
const listKeys = (count: number): string => Array.from({ length: count }, (_, i) => i).join(' ');

/** Creates a store that holds back the calls that match, until `release`. */
function createStuckStore(isStuck: (operation: Operation) => boolean) {
  const gate = Promise.withResolvers<void>();
  const store = createMemoryStore((operations) => operations.some(isStuck) && gate.promise);
  /** Sends commands on a new connection, and lets their time run out. */
  const expire = async (...lines: string[]): Promise<string> => {
    const time = new AbortController();
    const reply = connect(store.service, time)(...lines);
    await settle();
    time.abort();
    return reply;
  };
  const release = async (): Promise<void> => {
    gate.resolve();
    await settle();
  };
  return { ...store, expire, release };
}

test('a transfer is one transaction that reads, and one that writes', async () => {
  const { service, calls } = createMemoryStore();
  expect(await connect(service)(...TRANSFER)).toBe('*2 :-30 :30');
  expect(calls.map((call) => call.map(({ op, key }) => `${op} ${key}`))).toEqual([
    ['get ann', 'get eve'],
    ['cas ann', 'cas eve'],
  ]);
});

test('every write is a cas of a new value, as the checker needs', async () => {
  const { service, calls } = createMemoryStore();
  const send = connect(service);
  for (let round = 0; round < 2; round++)
    await send('SET ann 1', 'APPEND ann ', 'DEL ann', 'MULTI', 'GET bob', 'SET ann 1', 'EXEC');
  const writes = calls.flat().filter((operation) => operation.op !== 'get');
  expect(writes.map(({ op }) => op)).toEqual(Array(10).fill('cas'));
  expect(new Set(writes.map(({ value }) => value)).size).toBe(10);
});

test.each([
  ['a block runs again', [], '*2 7 :1'],
  ['a WATCH aborts the block', ['WATCH bob'], '*-1'],
])('if a key that was only read changes before the write, %s', async (_, watch, reply) => {
  const { service, data } = createMemoryStore((operations) => {
    if (operations[0].op === 'cas' && !data.get('bob')) data.set('bob', '7@other.1');
  });
  expect(await connect(service)(...watch, 'MULTI', 'GET bob', 'INCR ann', 'EXEC')).toBe(reply);
});

test.each([
  ['a long value', [`SET bob ${'v'.repeat(257)}`], 'at most 256 ASCII characters'],
  ['a long key', [`GET ${'k'.repeat(65)}`], 'keys must be 1 to 64'],
  ['a value that grows', Array(4).fill(`APPEND bob ${'v'.repeat(256)}`), 'limited to 1000'],
  ['an option', ['SET bob 1 XX'], 'the only supported SET option'],
  ['a database', ['SELECT 1'], 'only database 0'],
  ['too many keys', [`MGET ${listKeys(1000)}`], 'uses 1001 keys, and the limit is 1000'],
  ['too many commands', Array(1000).fill('PING'), 'previous errors'],
  ['too many bytes', Array(2).fill(`ECHO ${'v'.repeat(500_000)}`), 'previous errors'],
  ['a fault', ['KILL g1'], 'previous errors'],
  ['a change of protocol', ['HELLO 3'], 'previous errors'],
])('a block with %s is discarded whole', async (_, lines, reason) => {
  const send = connect(createMemoryStore().service);
  const reply = await send('MULTI', 'SET ann 1', ...lines, 'EXEC');
  expect(reply).toMatch(/^-EXECABORT Transaction discarded because of/);
  expect(reply).toContain(reason);
  expect(await send('MGET ann bob')).toBe('*2 $-1 $-1');
});

test('a block at the limits runs', async () => {
  const lines = Array.from({ length: 1000 }, (_, i) => `INCR ${i}`);
  const send = connect(createMemoryStore().service);
  expect(await send('MULTI', ...lines, 'EXEC')).toBe(`*1000${' :1'.repeat(1000)}`);
});

test('after a WATCH that failed, the next EXEC executes nothing', async () => {
  const send = connect(createMemoryStore().service);
  expect(await send(`WATCH ${listKeys(1001)}`)).toContain('the limit is 1000');
  expect(await send(...TRANSFER)).toBe('*-1');
  expect(await send(...TRANSFER)).toBe('*2 :-30 :30');
});

test('without transactions, each of their commands says how to get them', async () => {
  const { service, calls } = createMemoryStore(undefined, 'write Part D');
  const send = connect(service);
  for (const line of ['MSET ann 1', 'WATCH ann', 'UNWATCH', ...TRANSFER])
    expect(await send(line)).toMatch(/^-(ERR|EXECABORT) .*write Part D/);
  expect(calls).toEqual([]);
  expect(await send('INFO')).not.toContain('MULTI');
});

const LATE = 'transaction on shards 0 and 4 did not finish within 3 s';

test('a block whose read is late never writes', async () => {
  const { service, expire, release } = createStuckStore(({ key }) => key === 'eve');
  expect(await expire(...TRANSFER)).toBe(`-CLUSTERDOWN the ${LATE}; nothing was changed`);
  await release();
  expect(await connect(service)('MGET ann eve')).toBe('*2 $-1 $-1');
});

test('a late write may have been executed, and later commands wait for it', async () => {
  const { service, expire, release } = createStuckStore(({ op }) => op === 'cas');
  expect(await expire(...TRANSFER)).toBe(
    `-CLUSTERDOWN the ${LATE}; the command may or may not have been executed`,
  );
  expect(await expire('GET ann')).toBe(`-CLUSTERDOWN an earlier ${LATE}; nothing was changed`);
  const reading = connect(service)('MGET ann eve');
  await release();
  expect(await reading).toBe('*2 -30 30');
});

test('calls that are stuck on one shard leave a clerk for transactions on others', async () => {
  const { service } = createStuckStore(({ key }) => key.startsWith('e'));
  for (let n = 0; n < 30; n++) void connect(service)(`GET e${n}`);
  await settle();
  expect(await connect(service)('MSET ann 1 bob 2')).toBe('+OK');
});

test('in any order of calls and timeouts, the total stays and replies are true', async () => {
  const accounts = ['ann', 'bob', 'eve'];
  const step = fc.tuple(fc.constantFrom('transfer', 'audit', 'execute', 'expire'), fc.nat(20));
  const holds = fc.asyncProperty(fc.array(step, { size: 'medium' }), async (steps) => {
    const waiting: (() => void)[] = [];
    const { service } = createMemoryStore(() => new Promise<void>((go) => waiting.push(go)));
    const clocks: AbortController[] = [];
    const send = (...lines: string[]): Promise<string> => {
      clocks.push(new AbortController());
      return connect(service, clocks.at(-1))(...lines);
    };
    const finishCalls = async (): Promise<void> => {
      for (await settle(); waiting.length > 0; await settle()) waiting.pop()();
    };
    const transfers: Promise<string>[] = [];
    const audits: Promise<string>[] = [];
    for (const [action, n] of steps) {
      const moves = [`DECR ${accounts[n % 3]}`, `INCR ${accounts[(n + 1) % 3]}`];
      if (action === 'transfer')
        transfers.push(send('MULTI', ...moves, `INCR done${transfers.length}`, 'EXEC'));
      else if (action === 'audit') audits.push(send(`MGET ${accounts.join(' ')}`));
      else if (action === 'execute') waiting.splice(n % (waiting.length || 1), 1)[0]?.();
      else clocks[n % clocks.length]?.abort();
      await settle();
    }
    await finishCalls();
    audits.push(send(`MGET ${accounts.join(' ')}`));
    const counts = transfers.map((_, i) => send(`GET done${i}`));
    await finishCalls();
    for (const reply of await Promise.all(audits)) {
      const balances = reply.startsWith('*3') ? reply.split(' ').slice(1) : [];
      expect(balances.reduce((sum, balance) => sum + (Number(balance) || 0), 0)).toBe(0);
    }
    expect(await audits.at(-1)).toMatch(/^\*3/);
    // This store executes every call that it gets.
    for (const [i, reply] of (await Promise.all(transfers)).entries())
      expect(await counts[i]).toBe(reply.endsWith('nothing was changed') ? '$-1' : '1');
  });
  await fc.assert(holds, { seed: 1 });
});
