import { expect, test } from 'vitest';
import type { Plain } from '#harness';
import { listener, bootNode, received, TestRun, sender } from '../../support/harness/worlds.ts';

/** A node that traces each action with a timestamp from its local clock. */
const worker = bootNode((env) => {
  env.net.receive((message) => env.trace(`${env.now()}: ${String(message)}`));
  return {
    work: async (ms: number, name = 'work') => {
      await env.work(ms);
      env.trace(`${env.now()}: ${name} done`);
    },
    sleep: async (ms: number, name = 'slept') => {
      await env.sleep(ms);
      env.trace(`${env.now()}: ${name}`);
    },
    now: () => env.now(),
  };
});

const n1 = (run: TestRun) => run.said.map((line) => line.replace('n1 ', ''));

test('a paused node queues its events and runs them in order when it resumes', async () => {
  const run = new TestRun().start({ n1: worker, n2: sender });
  await run.story(async (world) => {
    void world.invoke('n1', 'sleep', 10, 'timer');
    await world.sleep(5);
    world.pause('n1');
    for (const name of ['a', 'b', 'c']) {
      await world.sleep(4);
      void world.invoke('n2', 'send', 'n1', name);
    }
    await world.sleep(23);
    expect(run.said).toEqual([]);
    world.resume('n1');
    world.network.forge('n2', 'n1', 'younger', 0);
    await world.sleep(0.001);
  });
  expect(n1(run)).toEqual(['40 40: timer', '40 40: a', '40 40: b', '40 40: c', '40 40: younger']);
  expect(
    run.events
      .filter(({ type }) => type === 'pause' || type === 'resume')
      .map(({ at, type }) => [at, type]),
  ).toEqual([
    [5, 'pause'],
    [40, 'resume'],
  ]);
});

test('overlapping pauses end together, and a node that starts paused waits', async () => {
  const run = new TestRun().start({ n1: worker, n2: sender });
  await run.story(async (world) => {
    world.schedulePlan([
      { id: 'f1', kind: 'pause', node: 'n1', at: 1, for: 10 },
      { id: 'f2', kind: 'pause', node: 'n1', at: 5, for: 10 },
      { id: 'f3', kind: 'crash', node: 'n1', at: 6, for: 1 },
    ]);
    await world.sleep(9);
    void world.invoke('n2', 'send', 'n1', 'hello');
    await world.sleep(20);
  });
  expect(n1(run)).toEqual(['15 8: hello']);
});

test('ending a fault twice does not affect other faults', async () => {
  const run = new TestRun().start({ n1: worker });
  await run.story(async (world) => {
    const [first, second] = [
      world.beginFault({ kind: 'pause', node: 'n1' }),
      world.beginFault({ kind: 'pause', node: 'n1' }),
    ];
    first();
    first();
    void world.invoke('n1', 'sleep', 1);
    await world.sleep(10);
    expect(run.said).toEqual([]);
    second();
    await world.sleep(10);
  });
  expect(run.said).toHaveLength(1);
});

test('work blocks other events, and takes longer on a slow node', async () => {
  const run = new TestRun().start({ n1: worker, n2: sender });
  await run.story(async (world) => {
    void world.invoke('n1', 'work', 10);
    void world.invoke('n2', 'send', 'n1', 'hello');
    await world.sleep(20);
    const end = world.beginFault({ kind: 'slow-node', node: 'n1', factor: 5 });
    void world.invoke('n1', 'work', 10);
    await world.sleep(60);
    end();
    void world.invoke('n1', 'work', 10);
    await world.sleep(20);
  });
  expect(n1(run)).toEqual([
    '10 10: work done',
    '10 10: hello',
    '70 70: work done',
    '90 90: work done',
  ]);
});

test('the code after work runs before any queued event', async () => {
  for (const order of ['scheduled', 'drawn'] as const) {
    const stepper = bootNode((env) => {
      env.net.receive((message) => env.trace(String(message)));
      env.spawn('timer', () => env.sleep(2).then(() => env.trace('timer')));
      env.spawn('work', async () => {
        for (let step = 1; step <= 3; step++) {
          await env.work(step === 2 ? 0 : 5);
          env.trace(`step ${step}`);
          env.disk.save({ step });
        }
      });
    });
    const run = new TestRun({ order }).start({ n1: stepper });
    await run.story(async (world) => {
      world.network.forge('n2', 'n1', 'in the middle', 3);
      world.network.forge('n2', 'n1', 'at the end', 5);
      await world.sleep(4);
      world.pause('n1');
      await world.sleep(4);
      world.resume('n1');
      await world.sleep(20);
    });
    expect(n1(run).map((line) => line.replace(/^\S+ /, ''))).toEqual([
      'step 1',
      'step 2',
      'step 3',
      'timer',
      'in the middle',
      'at the end',
    ]);
  }
});

test('work durations add up, and a sleep starts after them', async () => {
  const both = bootNode((env) => ({
    act: async () => {
      void env.work(3);
      void env.work(4);
      env.trace(`begins at ${env.now()}`);
      await env.sleep(5);
      env.trace(`slept until ${env.now()}`);
    },
  }));
  const run = new TestRun().start({ n1: both });
  await run.story((world) => world.invoke('n1', 'act'));
  expect(n1(run)).toEqual(['7 begins at 7', '12 slept until 12']);
});

test('clock skew affects now and sleep until the fault ends', async () => {
  const run = new TestRun().start({ n1: worker });
  await run.story(async (world) => {
    const now = () => world.invoke('n1', 'now');
    await world.sleep(100);
    const fast = world.beginFault({ kind: 'skew', node: 'n1', rate: 2 });
    await world.sleep(100);
    expect(await now()).toBe(300);
    void world.invoke('n1', 'sleep', 50, 'fast');
    await world.sleep(100);
    const faster = world.beginFault({ kind: 'skew', node: 'n1', rate: 1.5 });
    fast();
    await world.sleep(100);
    expect(await now()).toBe(500 + 150);
    faster();
    await world.sleep(100);
    expect(await now()).toBe(750);
  });
  expect(n1(run)).toEqual(['225 350: fast']);
});

test('a clock is monotonic, and resets when the node restarts', async () => {
  const run = new TestRun().start({ n1: worker });
  await run.story(async (world) => {
    const now = async () => Number(await world.invoke('n1', 'now'));
    let last = 0;
    for (const rate of [0.5, 2, 0.98, 1.02, 0.1]) {
      const end = world.beginFault({ kind: 'skew', node: 'n1', rate });
      for (let i = 0; i < 5; i++) {
        await world.sleep(0.3);
        const next = await now();
        expect(next).toBeGreaterThan(last);
        last = next;
      }
      end();
    }
    world.crash('n1');
    world.startNode('n1');
    await world.sleep(2);
    expect(await now()).toBe(2);
  });
});

test('simultaneous events run in scheduling order or in random order', async () => {
  const order = async (seed: string, kind: 'scheduled' | 'drawn'): Promise<string> => {
    const run = new TestRun({ seed, order: kind }).start({ n1: sender, n2: listener });
    await run.story(async (world) => {
      void world.invoke('n1', 'send', 'n2', ...Array.from({ length: 6 }, (_, i) => i));
      await world.sleep(5);
    });
    return received(run, 'n2').join('');
  };
  expect(await order('a', 'scheduled')).toBe('012345');
  expect(await order('b', 'scheduled')).toBe('012345');
  const drawn = new Set<string>();
  for (let i = 0; i < 50; i++) drawn.add(await order(`seed ${i}`, 'drawn'));
  expect(drawn.size).toBeGreaterThan(40);
  expect(await order('seed 7', 'drawn')).toBe(await order('seed 7', 'drawn'));
});

test('about a third of seeds use scheduling order, unless the order is set', () => {
  let inOrder = 0;
  for (let i = 0; i < 300; i++) {
    const { world } = new TestRun({ seed: `seed ${i}`, order: undefined } as never);
    if (!world.hasRandomOrder) inOrder++;
  }
  expect(inOrder).toBeGreaterThan(70);
  expect(inOrder).toBeLessThan(130);
});

test('an invalid duration is reported as a bug in the node', async () => {
  for (const [method, ms] of [
    ['work', null],
    ['sleep', 'soon'],
  ] as [string, Plain][]) {
    const run = new TestRun().start({ n1: worker });
    await run.runToEnd((world) => world.invoke('n1', method, ms));
    expect(run.of('bug')[0]).toMatchObject({
      node: 'n1',
      where: method,
      error: { name: 'RangeError' },
    });
  }
});

test('a negative sleep is a sleep of 0, as with setTimeout', async () => {
  const run = new TestRun().start({ n1: worker });
  await run.runToEnd((world) => world.invoke('n1', 'sleep', -1));
  expect(run.of('bug')).toEqual([]);
  expect(run.of('return').map(({ at }) => at)).toEqual([0]);
});

test('a timeout fault fires the timers of one node in order until it sends', async () => {
  const ticker = bootNode((env) => {
    env.spawn('ticks', async () => {
      for (let i = 0; i < 30; i++) await env.sleep(10);
      env.disk.save({ term: 1 });
      env.net.send('n3', 'now');
      env.trace(`sends at ${Math.round(env.now())}`);
    });
    void env.sleep(155).then(() => env.trace('first'));
    void env.sleep(400).then(() => env.trace('last'));
    return {};
  });
  const run = new TestRun().start({ n1: ticker, n2: ticker, n3: listener });
  await run.story(async (world) => {
    await world.sleep(5);
    world.beginFault({ kind: 'timeout', node: 'n1' });
    await world.sleep(20);
    expect(world.faultsInForce).toEqual([]);
    await world.sleep(500);
  });
  const said = n1(run).filter((line) => !line.includes('n3'));
  const [first, sends, last] = said.map((line) => line.split(' '));
  expect([first?.[1], sends?.[1], last?.[1]]).toEqual(['first', 'sends', 'last']);
  expect(Number(sends?.[0])).toBeLessThan(10);
  expect(Number(sends?.[3])).toBeGreaterThanOrEqual(300);
  expect(Math.round(Number(last?.[0]))).toBe(105);
  expect(received(run, 'n3')).toHaveLength(2);
});

test('a timeout fault ends by itself if the node is silent, paused or down', async () => {
  const silent = bootNode((env) => {
    env.spawn('ticks', async () => {
      for (;;) await env.sleep(100);
    });
    return { now: () => env.now() };
  });
  const run = new TestRun().start({ n1: silent, n2: silent, n3: silent });
  await run.story(async (world) => {
    await world.sleep(1);
    world.pause('n2');
    world.crash('n3');
    for (const node of ['n1', 'n2', 'n3', 'n4']) world.beginFault({ kind: 'timeout', node });
    await world.sleep(1);
    expect(world.faultsInForce).toEqual([]);
    world.resume('n2');
    expect(await world.invoke('n1', 'now')).toBeCloseTo(10_001, -1);
    expect(await world.invoke('n2', 'now')).toBe(2);
  });
});
