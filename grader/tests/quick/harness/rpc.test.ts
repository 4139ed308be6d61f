import { expect, test } from 'vitest';
import { type Env, MAX_DATAGRAM, type Plain, RPC_TIMEOUT, type RpcMessage } from '#harness';
import { exactLink, bootNode, TestRun, type TestEnv } from '../../support/harness/worlds.ts';

const caller = bootNode((env: TestEnv) => ({
  call: async (to: string, method: string, args: Plain, timeout?: number) => {
    const from = env.now();
    const reply = await env.rpc.call(to, method, args, timeout === undefined ? {} : { timeout });
    env.trace(`${method} took ${env.now() - from}: ${JSON.stringify(reply)}`);
    return reply ?? null;
  },
}));

const server = bootNode((env: TestEnv) => {
  let executed = 0;
  env.rpc.handle('count', () => ++executed);
  env.rpc.handle('who', (_args, from) => from);
  env.rpc.handle('slow', async (args) => {
    await env.sleep(100);
    return args;
  });
  env.rpc.handle('wrong', () => new Date(0) as never);
  env.rpc.handle('nothing', () => undefined);
  env.rpc.handle('throws', () => {
    throw new Error('no');
  });
  env.rpc.handle('rejects', async () => {
    await env.sleep(1);
    throw new Error('no, later');
  });
  return { executed: () => executed };
});

const pair = (options = {}) => new TestRun(options).start({ n1: caller, n2: server });

test('a call returns the result of a synchronous or asynchronous handler', async () => {
  const run = pair();
  await run.story(async (world) => {
    expect(await world.invoke('n1', 'call', 'n2', 'who', {})).toBe('n1');
    expect(await world.invoke('n1', 'call', 'n2', 'slow', { x: [1] })).toEqual({ x: [1] });
  });
  expect(run.said).toEqual(['2 n1 who took 2: "n1"', '104 n1 slow took 102: {"x":[1]}']);
});

test('an unanswered call returns undefined after 7 s or its own timeout', async () => {
  const run = pair();
  await run.story(async (world) => {
    void world.invoke('n1', 'call', 'n9', 'who', {});
    await world.invoke('n1', 'call', 'n2', 'nobody takes this', {}, 50);
    await world.invoke('n1', 'call', 'n2', 'slow', 'too late', 60);
    world.intervene({ kind: 'block' }, { kind: 'rpc-reply' });
    expect(await world.invoke('n1', 'call', 'n2', 'count', {})).toBe(null);
    expect(await world.invoke('n2', 'executed')).toBe(1);
  });
  expect(RPC_TIMEOUT).toBe(7000);
  expect(run.said).toEqual([
    '1 n2 no handler for nobody takes this, called by n1',
    '50 n1 nobody takes this took 50: undefined',
    '110 n1 slow took 60: undefined',
    '7000 n1 who took 7000: undefined',
    '7110 n1 count took 7000: undefined',
  ]);
});

test('a handler that returns nothing ends the call with undefined, without a timeout', async () => {
  const run = pair();
  await run.story(async (world) => {
    await world.invoke('n1', 'call', 'n2', 'nothing', {});
    await world.invoke('n1', 'call', 'n2', 'slow', null);
    await world.invoke('n1', 'call', 'n2', 'who', {}, -2e-13);
  });
  expect(run.said).toEqual([
    '2 n1 nothing took 2: undefined',
    '104 n1 slow took 102: null',
    '104 n1 who took 0: undefined',
  ]);
});

test('a duplicated request runs twice, but its caller gets one reply', async () => {
  const run = pair({ network: { ...exactLink, duplication: 1 } });
  await run.story(async (world) => {
    expect(await world.invoke('n1', 'call', 'n2', 'count', {})).toBe(1);
    await world.sleep(10);
    expect(await world.invoke('n2', 'executed')).toBe(2);
  });
  expect(run.said).toHaveLength(1);
});

test('a reply that arrives after a timeout or a restart is ignored', async () => {
  const run = pair();
  await run.story(async (world) => {
    const hold = world.intervene({ kind: 'hold' }, { kind: 'rpc-reply', times: 1 });
    void world.invoke('n1', 'call', 'n2', 'count', {}, 20);
    await world.sleep(5);
    world.crash('n1');
    world.startNode('n1');
    await world.sleep(1);
    void world.invoke('n1', 'call', 'n2', 'slow', 'mine');
    await world.sleep(10);
    hold.release();
    await world.sleep(200);
    const late = world.intervene({ kind: 'hold' }, { kind: 'rpc-reply', times: 1 });
    void world.invoke('n1', 'call', 'n2', 'count', {}, 20);
    await world.sleep(50);
    late.release();
    await world.sleep(50);
  });
  expect(run.said.map((line) => line.replace(/^\S+ /, ''))).toEqual([
    'n1 slow took 102: "mine"',
    'n1 count took 20: undefined',
  ]);
});

test('each request has a unique ID, and each reply identifies its delivery', async () => {
  const run = pair({ network: { ...exactLink, duplication: 0.5 } });
  await run.story(async (world) => {
    for (let i = 0; i < 30; i++) void world.invoke('n1', 'call', 'n2', 'count', { i });
    await world.sleep(100);
  });
  const messages = run.of('send').map(({ message }) => message as RpcMessage);
  const requests = messages.filter(({ kind }) => kind === 'rpc');
  expect(new Set(requests.map(({ call }) => call)).size).toBe(30);
  const deliveries = new Map(
    run.of('deliver').map(({ delivery, message }) => [delivery, message as RpcMessage]),
  );
  const replies = messages.filter((message) => message.kind === 'rpc-reply');
  expect(new Set(replies.map(({ delivery }) => delivery)).size).toBe(replies.length);
  for (const { call, delivery } of replies)
    expect(deliveries.get(delivery)).toMatchObject({ kind: 'rpc', call });
});

test.each([
  ['throws', 'handler of throws', 'no'],
  ['rejects', 'handler of rejects', 'no, later'],
  ['wrong', 'handler of wrong', 'wrong.reply is an instance of Date'],
])('a failing handler (%s) is reported as a bug in its node', async (method, where, message) => {
  const run = pair();
  const end = await run.runToEnd((world) => world.invoke('n1', 'call', 'n2', method, {}));
  expect(end.end).toBe('stopped');
  expect(run.of('bug')).toHaveLength(1);
  expect(run.of('bug')[0]).toMatchObject({ node: 'n2', life: 1, where });
  expect(run.of('bug')[0]?.error.message).toContain(message);
});

test('a call rejects non-plain arguments with their path', async () => {
  type Raft = { AppendEntries(args: { entries: { command: unknown }[] }): null };
  const leader = bootNode((env) => ({
    act: () => {
      const { rpc } = env as unknown as Env<Raft>;
      const entries = [{ command: 1 }, { command: 2 }, { command: new Map() }];
      void rpc.call('n2', 'AppendEntries', { entries });
    },
  }));
  const run = new TestRun().start({ n1: leader });
  await run.runToEnd((world) => world.invoke('n1', 'act'));
  expect(run.of('bug')).toHaveLength(1);
  expect(run.of('bug')[0]?.error.message).toMatch(
    /^AppendEntries\.args\.entries\[2\]\.command is an instance of Map\./,
  );
  expect(run.of('send')).toEqual([]);
});

test('RPC handlers ignore other datagrams, including null', async () => {
  const run = pair();
  await run.story(async (world) => {
    for (const message of [
      null,
      1,
      'rpc',
      [],
      {},
      { kind: 'rpc' },
      { kind: 'rpc-reply', call: 77 },
    ])
      world.network.forge('n1', 'n2', message, 1);
    await world.sleep(5);
    expect(await world.invoke('n1', 'call', 'n2', 'who', {})).toBe('n1');
  });
});

test('receivers do not see RPC messages, whose IDs would leak information', async () => {
  const receiver = bootNode((env: TestEnv) => {
    env.rpc.handle('who', (_args, from) => from);
    env.net.receive((message) => env.trace(JSON.stringify(message)));
    return { send: (to: string) => env.net.send(to, 'by hand') };
  });
  const run = new TestRun().start({ n1: caller, n2: receiver });
  await run.story(async (world) => {
    expect(await world.invoke('n1', 'call', 'n2', 'who', {})).toBe('n1');
    await world.invoke('n2', 'send', 'n2');
    await world.sleep(5);
  });
  expect(run.said).toEqual(['2 n1 who took 2: "n1"', '3 n2 "by hand"']);
});

test('the size limit of a call does not depend on its call ID', async () => {
  const probing = bootNode((env: TestEnv) => ({
    room: () => {
      const fits = (size: number): boolean => {
        try {
          void env.rpc.call('n9', 'ask', 'x'.repeat(size));
          return true;
        } catch {
          return false;
        }
      };
      return Array.from({ length: 200 }, (_, i) => MAX_DATAGRAM - i).find(fits) ?? 0;
    },
  }));
  const run = new TestRun().start({ n1: probing, n2: caller });
  await run.story(async (world) => {
    const first = await world.invoke('n1', 'room');
    for (let i = 0; i < 1000; i++) void world.invoke('n2', 'call', 'n9', 'who', {});
    await world.sleep(1);
    expect(await world.invoke('n1', 'room')).toBe(first);
  });
});
