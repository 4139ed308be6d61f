import { expect, test } from 'vitest';
import { todo, type BootNode, type EventOf, type RunEnd } from '#harness';
import { listener, bootNode, TestRun, sender, type TestEnv } from '../../support/harness/worlds.ts';

const oops = (): never => {
  throw new TypeError('oops');
};

/** Ways in which a program can throw, each with the location that should be reported. */
const wrongs: readonly (readonly [
  string,
  string,
  (env: TestEnv) => Record<string, () => unknown> | void,
])[] = [
  ['start', 'start', () => oops()],
  ['a receiver', 'receiver', (env) => env.net.receive(oops)],
  ['an async receiver', 'receiver', (env) => env.net.receive(async () => oops())],
  [
    'a receiver, after an await',
    'receiver',
    (env) =>
      env.net.receive(async () => {
        await env.sleep(1);
        oops();
      }),
  ],
  ['a spawned task', 'task t', (env) => env.spawn('t', oops)],
  [
    'a spawned task, after a sleep',
    'task t',
    (env) =>
      env.spawn('t', async () => {
        await env.sleep(3);
        oops();
      }),
  ],
  [
    'a callback after env.sleep',
    'a rejection that nobody handled',
    (env) => void env.sleep(2).then(oops),
  ],
  [
    'a callback after env.work',
    'a rejection that nobody handled',
    (env) => void env.work(2).then(oops),
  ],
  ['an invoked method', 'act', () => ({ act: oops })],
  ['an invoked async method', 'act', () => ({ act: async () => oops() })],
  [
    'an unhandled promise',
    'a rejection that nobody handled',
    () => ({ act: () => void Promise.reject(new TypeError('oops')) }),
  ],
  [
    'sending non-plain data',
    'act',
    (env) => ({ act: () => env.net.send('n1', Symbol('oops') as never) }),
  ],
  ['returning non-plain data', 'act', () => ({ act: () => ({ oops: () => 1 }) })],
  ['calling a missing method', 'act', () => ({})],
];

async function runWrong(
  boot: BootNode,
): Promise<{ end: RunEnd; bug: EventOf<'bug'>; bugs: number }> {
  const run = new TestRun().start({ n1: sender, n2: boot, n3: listener });
  const end = await run.runToEnd(async (world) => {
    void world.invoke('n1', 'send', 'n2', 'hello');
    await world.sleep(2);
    void world.invoke('n2', 'act');
    await world.sleep(1000);
  });
  return { end, bug: run.of('bug')[0] as EventOf<'bug'>, bugs: run.of('bug').length };
}

test.each(wrongs)(
  'a throw in %s ends the run, and is blamed on its node',
  async (_name, where, start) => {
    const { end, bug, bugs } = await runWrong(bootNode((env) => start(env) ?? { act: () => null }));
    expect(end.end).toBe('stopped');
    expect(bugs).toBe(1);
    expect(bug).toMatchObject({ node: 'n2', life: 1, where });
    if (bug.error.message === 'oops') expect(bug.error.stack).toContain('blame.test.ts');
    expect(bug.at).toBe(end.at);
  },
);

test.each([
  [(env) => env.spawn(async () => {}), 'spawn expects a name first, .*, but got a function'],
  [(env) => env.spawn('timer', env.sleep(1)), 'spawn expects a function .*, but got a promise'],
  [(env) => env.sleep('5'), 'sleep expects a number of milliseconds, but got the string "5"'],
  [(env) => env.work(), 'work expects a number of milliseconds, but got undefined'],
  [(env) => env.net.send({}), 'net.send expects a node ID .*, but got an object'],
  [(env) => env.net.receive(), 'net.receive expects a function, but got undefined'],
  [(env) => env.disk.save('term', 1), 'disk.save expects an object .*, but got the string "term"'],
  [(env) => env.rpc.call(1, 'Vote', {}), 'rpc.call expects a node ID .*, but got 1'],
  [(env) => env.rpc.call('n1', {}), 'rpc.call expects a method name .*, but got an object'],
  [(env) => env.rpc.call('n1', 'Vote'), 'rpc.call expects arguments after the method name'],
  [(env) => env.rpc.call('n1', 'Vote', {}, { timeout: '5' }), 'rpc.call expects a timeout'],
  [
    (env) => (env.rpc.handle('Vote', {}), env.rpc.call('n2', 'Vote', {})),
    'rpc.handle expects a function .*, but got an object',
  ],
])('a wrong argument is explained at the line that passed it: %s', async (misuse, message) => {
  const { bug } = await runWrong(bootNode((env) => ({ act: () => void misuse(env) })));
  expect(bug.error.message).toMatch(new RegExp(`env\\.${message}`));
  expect(bug.error.stack).toContain('blame.test.ts');
});

test('wrong arguments that have always been harmless still are', async () => {
  const act = (env) => {
    env.spawn(7, async () => {});
    env.rpc.handle('Unused', {});
    env.disk.load();
    env.trace({}, 1);
    void env.rpc.call('n1', 'Vote', {}, 100);
  };
  expect((await runWrong(bootNode((env) => ({ act: () => act(env) })))).bugs).toBe(0);
});

test('a rejection is blamed on the event that caused it, even if it is caught later', async () => {
  const late = bootNode((env) => ({
    act: async () => {
      const failing = (async () => {
        await env.sleep(5);
        oops();
      })();
      await env.sleep(10);
      await failing.catch(() => {});
    },
  }));
  const { bug, end } = await runWrong(late);
  expect(bug).toMatchObject({
    node: 'n2',
    at: 7,
    where: 'a rejection that nobody handled',
    error: { name: 'TypeError', message: 'oops' },
  });
  expect(end.at).toBe(7);
});

test('a rejection handled within the same event is not a bug', async () => {
  const early = bootNode((env) => ({
    act: async () => {
      const failing = (async () => {
        await env.sleep(1);
        oops();
      })();
      await Promise.allSettled([failing, env.sleep(10)]);
    },
  }));
  expect((await runWrong(early)).bugs).toBe(0);
});

test('a bug is not blamed on a different node that runs in the same instant', async () => {
  const at5 = (act: () => void) => bootNode((env) => void env.sleep(5).then(act));
  const run = new TestRun().start({ n1: at5(() => {}), n2: at5(oops), n3: at5(() => {}) });
  const end = await run.runToEnd((world) => world.sleep(10));
  expect(run.of('bug').map(({ node, at }) => [node, at])).toEqual([['n2', 5]]);
  expect(end.at).toBe(5);
});

test('any thrown value is converted to data without running its code', async () => {
  let ran = 0;
  const spy = (): string => `ran ${++ran}`;
  const thrown: readonly (readonly [unknown, object])[] = [
    ['text', { name: 'thrown', message: 'text' }],
    [undefined, { name: 'thrown', message: 'undefined' }],
    [Symbol('s'), { name: 'thrown', message: 'Symbol(s)' }],
    [Object.assign(() => {}, { toString: spy }), { name: 'thrown', message: 'a function' }],
    [
      { toString: spy, message: 'own' },
      { name: 'thrown', message: 'own', stack: '' },
    ],
    [{ toString: spy }, { name: 'thrown', message: 'an object' }],
    [
      Object.defineProperties(new Error('x'), {
        message: { get: spy },
        stack: { get: spy },
        name: { get: spy },
      }),
      { name: 'Error', message: '', stack: '' },
    ],
    [new RangeError('far'), { name: 'RangeError', message: 'far' }],
  ];
  // Reset the counter: replacing `stack` with a getter makes V8 format the stack trace, which reads
  // the error's message.
  ran = 0;
  for (const [error, expected] of thrown) {
    const boot = bootNode(() => ({
      act: () => {
        throw error;
      },
    }));
    expect((await runWrong(boot)).bug.error).toMatchObject(expected);
  }
  expect(ran).toBe(0);
});

test('a todo is reported with its step', async () => {
  expect((await runWrong(bootNode(() => ({ act: () => todo('1A1') })))).bug.error).toMatchObject({
    name: 'TodoError',
    step: '1A1',
  });
});
