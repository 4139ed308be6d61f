import { expect, test } from 'vitest';
import type { TraceEvent, World } from '#harness';
import { listener, bootNode, received, TestRun, sender } from '../../support/harness/worlds.ts';

const pair = () => ({ n1: sender, n2: listener });

test('sleep advances virtual time exactly, without waiting in real time', async () => {
  // A real one-hour wait would time out the test.
  const end = await new TestRun().story(async (world) => {
    await world.sleep(0.001);
    expect(world.now()).toBe(0.001);
    await world.sleep(3_600_000);
    expect(world.now()).toBe(3_600_000.001);
  });
  expect(end).toMatchObject({ end: 'done', at: 3_600_000.001 });
});

test.each([
  ['a sleep', (world: World) => world.sleep(10)],
  ['a timeout', (world: World) => world.until(() => false, 10)],
  ['a condition', (world: World) => world.until(() => true, 10)],
])('a hold postpones %s', async (_, wait) => {
  let resumedAt;
  await new TestRun().story(async (world) => {
    world.holdScenario(500);
    await wait(world);
    resumedAt = world.now();
  });
  expect(resumedAt).toBe(500.001);
});

test('a hold postpones the end of the run', async () => {
  const end = await new TestRun().story(async (world) => world.holdScenario(500));
  expect(end).toMatchObject({ end: 'done', at: 500.001 });
});

test('until returns when its condition holds, or returns false on timeout', async () => {
  const run = new TestRun().start(pair());
  await run.story(async (world) => {
    void world.invoke('n1', 'send', 'n2', 1);
    expect(await world.until(() => received(run, 'n2').length === 1, 100)).toBe(true);
    expect(world.now()).toBe(1);
    expect(await world.until(() => received(run, 'n2').length === 2, 100)).toBe(false);
    expect(world.now()).toBe(101);
    expect(await world.until(() => true, 100)).toBe(true);
    expect(world.now()).toBe(101);
    const both = Promise.all([
      world.until(() => world.now() >= 110, 50),
      world.until(() => world.now() >= 105, 2),
    ]);
    await world.sleep(9);
    expect(await both).toEqual([true, false]);
  });
});

test('a scenario that waits with no events left is reported as stuck', async () => {
  const run = new TestRun().start(pair());
  const end = await run.runToEnd(() => new Promise(() => {}));
  expect(end).toMatchObject({ end: 'stuck', at: 0 });
  expect('error' in end).toBe(false);
});

test('a run ends at its virtual time limit', async () => {
  const ticker = bootNode((env) => {
    env.spawn('tick', async () => {
      for (;;) {
        await env.sleep(40);
        env.trace('tick');
      }
    });
  });
  const run = new TestRun({ limits: { time: 100 } }).start({ n1: ticker });
  const end = await run.runToEnd(() => new Promise(() => {}));
  expect(end).toMatchObject({ end: 'out-of-time', at: 80 });
  expect(run.said).toEqual(['40 n1 tick', '80 n1 tick']);
});

const sleeper = (ms: number) =>
  bootNode((env) => {
    env.spawn('sleep', async () => {
      for (;;) await env.sleep(ms);
    });
  });

test('a run ends at its event limit, however little time has passed', async () => {
  const end = await new TestRun({ limits: { events: 500 } })
    .start({ n1: sleeper(0.001) })
    .runToEnd((world) => world.sleep(1));
  expect(end).toMatchObject({ end: 'out-of-events', events: 500, at: 0.499 });
});

test('a run ends if virtual time stops advancing', async () => {
  const end = await new TestRun().start({ n1: sleeper(0) }).runToEnd((world) => world.sleep(1));
  expect(end).toMatchObject({ end: 'out-of-events', events: 20_000, at: 0 });
});

test('a run ends with its scenario, and later events do not run', async () => {
  const run = new TestRun().start(pair());
  const end = await run.story(async (world) => {
    void world.invoke('n1', 'send', 'n2', 1);
    await world.sleep(0.5);
  });
  expect(end).toMatchObject({ end: 'done', at: 0.5 });
  expect(received(run, 'n2')).toEqual([]);
});

test('scenario errors are returned in the result, not blamed on a node', async () => {
  const stories: ((world: World) => Promise<unknown>)[] = [
    async () => {
      throw new Error('mine');
    },
    () => {
      throw new Error('mine');
    },
    async (world) => {
      await world.sleep(3);
      throw new Error('mine');
    },
    async (world) => {
      void world.sleep(2).then(() => {
        throw new Error('mine');
      });
      await world.sleep(10);
    },
    (world) =>
      world.until(() => {
        throw new Error('mine');
      }, 10),
  ];
  for (const tell of stories) {
    const run = new TestRun().start(pair());
    const end = await run.runToEnd(tell);
    expect(end.error).toMatchObject({ message: 'mine' });
    expect(end.end).toBe('done');
    expect(run.of('bug')).toEqual([]);
  }
});

test('an observer can stop the run after the current event', async () => {
  const run = new TestRun().start(pair());
  run.world.observe((event) => {
    if (event.type === 'deliver') run.world.stop();
  });
  const end = await run.runToEnd(async (world) => {
    void world.invoke('n1', 'send', 'n2', 1, 2);
    await world.sleep(100);
  });
  expect(end).toMatchObject({ end: 'stopped', at: 1 });
  expect(received(run, 'n2')).toEqual([1]);
});

test('notes from a scenario appear in the trace', async () => {
  const run = new TestRun();
  await run.story(async (world) => {
    world.note('once upon a time');
    await world.sleep(1);
    world.declareCalm();
  });
  expect(run.events).toEqual([
    { at: 0, type: 'note', text: 'once upon a time' },
    { at: 1, type: 'calm' },
  ]);
});

test('events are emitted in time order and are plain data', async () => {
  const run = new TestRun().start({
    n1: bootNode((env) => {
      env.spawn('all', async () => {
        for (let i = 0; i < 20; i++) {
          env.trace('before', { i });
          env.disk.save({ i });
          env.trace('between', { i });
          env.disk.save({ i: -i });
          env.trace('after');
          await env.sleep(env.random());
        }
      });
    }),
  });
  await run.story((world) => world.sleep(100));
  const times = run.events.map(({ at }: TraceEvent) => at);
  expect(times).toEqual(times.toSorted((a, b) => a - b));
  expect(JSON.parse(JSON.stringify(run.events))).toEqual(run.events);
  const between = run
    .of('say')
    .filter(({ text }) => text === 'between')
    .map(({ at }) => at);
  expect(
    run
      .of('durable')
      .filter(({ save }) => save % 2 === 0)
      .map(({ at }) => at),
  ).toEqual(between);
});

test('duplicate and unknown node IDs are rejected', async () => {
  const { world } = new TestRun().start(pair());
  expect(() => world.addNode('n1', listener)).toThrow('node n1 already exists');
  expect(() => world.crash('n7')).toThrow('unknown node n7; the nodes are n1, n2');
});
