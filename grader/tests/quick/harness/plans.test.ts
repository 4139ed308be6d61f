import { expect, test } from 'vitest';
import {
  generateStorm,
  SWARM_KINDS,
  generateSwarm,
  type Fault,
  type FaultKind,
  type FaultPlan,
  type Trigger,
} from '#harness';
import {
  exactLink,
  listener,
  bootNode,
  received,
  TestRun,
  sender,
  type TestEnv,
} from '../../support/harness/worlds.ts';

const nodes = ['n1', 'n2', 'n3', 'n4', 'n5'];
const stops = (fault: Fault): boolean => fault.kind === 'crash' || fault.kind === 'pause';

/** Returns the maximum number of nodes that are down at the same time under a plan. */
function mostDown(plan: FaultPlan): number {
  const down = (at: number) =>
    plan.filter(
      (fault) => stops(fault) && (fault.at ?? 0) <= at && at < (fault.at ?? 0) + fault.for,
    );
  return Math.max(0, ...plan.map((fault) => down(fault.at ?? 0).length));
}

test('a swarm plan is deterministic, serializable and within its limits', () => {
  const sizes = new Set<number>();
  const kinds = new Set<string>();
  for (let i = 0; i < 300; i++) {
    const options = { nodes, from: 500, until: 20_000, maxDown: 1 + (i % 3) };
    const plan = generateSwarm(`seed ${i}`, options);
    expect(generateSwarm(`seed ${i}`, options)).toEqual(plan);
    expect(JSON.parse(JSON.stringify(plan))).toEqual(plan);
    expect(mostDown(plan)).toBeLessThanOrEqual(options.maxDown);
    expect(new Set(plan.map(({ id }) => id)).size).toBe(plan.length);
    for (const fault of plan) {
      kinds.add(fault.kind);
      expect(fault.at).toBeGreaterThanOrEqual(500);
      expect((fault.at ?? 0) + fault.for).toBeLessThanOrEqual(20_000.002);
      if (fault.kind === 'bridge' || fault.kind === 'halves')
        expect(fault.groups.map(({ length }) => length > 0)).toEqual([true, true]);
    }
    sizes.add(plan.length);
  }
  expect(sizes.size).toBeGreaterThan(30);
  for (const kind of SWARM_KINDS) if (kind !== 'swizzle') expect(kinds).toContain(kind);
});

test('swarm plans use a subset of faults, hit only victims, and vary by seed', () => {
  const plans = Array.from({ length: 50 }, (_, i) =>
    generateSwarm(`seed ${i}`, {
      nodes,
      victims: ['n2'],
      until: 10_000,
      kinds: ['crash', 'pause', 'slow-disk'],
    }),
  );
  expect(new Set(plans.map((plan) => JSON.stringify(plan))).size).toBe(50);
  expect(plans.some((plan) => !plan.some(({ kind }) => kind === 'crash') && plan.length > 0)).toBe(
    true,
  );
  for (const fault of plans.flat()) expect(fault).toMatchObject({ node: 'n2' });
});

test('crashes of one node never overlap, and storms respect their limits', () => {
  for (let i = 0; i < 100; i++) {
    const plan = generateStorm(`seed ${i}`, {
      victims: nodes,
      until: 5000,
      down: [100, 900],
      maxDown: 2,
    });
    expect(
      generateStorm(`seed ${i}`, { victims: nodes, until: 5000, down: [100, 900], maxDown: 2 }),
    ).toEqual(plan);
    expect(plan.length).toBeGreaterThan(5);
    expect(plan.every(({ kind }) => kind === 'crash')).toBe(true);
    expect(mostDown(plan)).toBeLessThanOrEqual(2);
    for (const node of nodes)
      expect(
        mostDown(plan.filter((fault) => 'node' in fault && fault.node === node)),
      ).toBeLessThanOrEqual(1);
  }
});

/** Answers each ping with a save and a pong. */
const ponger = bootNode((env: TestEnv) => {
  env.net.receive((message, from) => {
    if ((message as { kind: string }).kind !== 'ping') return;
    env.disk.save({ n: 1 });
    env.net.send(from, { kind: 'pong' });
  });
  return { hello: () => 'hello' };
});

async function crashWhen(when: Trigger): Promise<[number, string][]> {
  const run = new TestRun().start({ n1: sender, n2: ponger });
  await run.story(async (world) => {
    world.schedulePlan([{ id: 'f1', kind: 'crash', node: 'n2', when, for: 5 }]);
    for (let i = 0; i < 4; i++) {
      void world.invoke('n1', 'send', 'n2', { kind: 'ping' });
      await world.sleep(10);
    }
    await Promise.race([world.invoke('n2', 'hello'), world.sleep(10)]);
    await world.sleep(10);
  });
  return run.events
    .filter(({ type }) => type === 'crash' || type === 'start')
    .map(({ at, type }): [number, string] => [at, type])
    .slice(2);
}

test.each<[string, Trigger, number]>([
  ['the first ping arrives', { event: 'deliver', node: 'n2', nth: 1 }, 1],
  ['the second save begins', { event: 'save', node: 'n2', nth: 2 }, 11],
  ['the third save is durable', { event: 'durable', nth: 3 }, 22],
  ['the second pong is sent', { event: 'send', match: { kind: 'pong' }, nth: 2 }, 12],
  [
    '0.5 ms have passed since the first ping was sent',
    { event: 'send', node: 'n1', nth: 1, after: 0.5 },
    0.5,
  ],
  [
    'a ping matches by link and message number',
    { event: 'send', match: { from: 'n1', to: 'n2', number: 2 }, nth: 1 },
    20,
  ],
  ['its method is called', { event: 'invoke', node: 'n2', match: { method: 'hello' }, nth: 1 }, 40],
  ['its method returns', { event: 'return', match: { method: 'hello' }, nth: 1 }, 40],
])('a trigger fires when %s', async (_name, when, at) => {
  expect(await crashWhen(when)).toEqual([
    [at, 'crash'],
    [at + 5, 'start'],
  ]);
});

test('a crash triggered by a reply lets the reply leave first', async () => {
  const run = new TestRun().start({ n1: sender, n2: ponger });
  await run.story(async (world) => {
    world.schedulePlan([
      {
        id: 'f1',
        kind: 'crash',
        node: 'n2',
        when: { event: 'send', node: 'n2', nth: 1 },
        for: 100,
      },
    ]);
    void world.invoke('n1', 'send', 'n2', { kind: 'ping' });
    await world.sleep(20);
  });
  expect(run.of('send').map(({ node }) => node)).toEqual(['n1', 'n2']);
  expect(run.of('crash')).toHaveLength(1);
  expect(run.world.cellsOnDisk('n2')).toEqual({ n: 1 });
});

test('the start and end of a fault are traced with its ID and nodes', async () => {
  const run = new TestRun().start({ n1: listener, n2: listener });
  await run.story(async (world) => {
    world.schedulePlan([{ id: 'f7', kind: 'isolate', node: 'n2', at: 3, for: 4 }]);
    world.beginFault({ kind: 'pause', node: 'n1' })();
    await world.sleep(10);
  });
  expect(
    run.of('fault').map(({ at, id, phase, nodes: on, text }) => [at, id, phase, on.join(), text]),
  ).toEqual([
    [0, 's1', 'begin', 'n1', 'pause n1'],
    [0, 's1', 'end', 'n1', 'pause n1'],
    [3, 'f7', 'begin', 'n2', 'isolate n2'],
    [7, 'f7', 'end', 'n2', 'isolate n2'],
  ]);
});

test('overlapping faults of one kind end independently, in any order', async () => {
  const run = new TestRun().start({ n1: sender, n2: listener });
  await run.story(async (world) => {
    const late: FaultKind = { kind: 'dials', dials: { latency: { kind: 'constant', value: 5 } } };
    const lossy: FaultKind = { kind: 'dials', dials: { loss: 1 } };
    const later: FaultKind = { kind: 'dials', dials: { latency: { kind: 'constant', value: 9 } } };
    const [a, b, c] = [world.beginFault(late), world.beginFault(lossy), world.beginFault(later)];
    const send = async (): Promise<number> => {
      const before = received(run, 'n2').length;
      const from = world.now();
      void world.invoke('n1', 'send', 'n2', 'x');
      await world.sleep(20);
      return received(run, 'n2').length > before
        ? (run.of('deliver').at(-1)?.at ?? 0) - from
        : Number.POSITIVE_INFINITY;
    };
    expect(await send()).toBe(Number.POSITIVE_INFINITY);
    b();
    b();
    expect(await send()).toBe(9);
    a();
    expect(await send()).toBe(9);
    c();
    expect(await send()).toBe(1);
    expect(world.network.dials).toEqual(exactLink);
  });
});

test('a fault on an unknown node does nothing', async () => {
  const run = new TestRun().start({ n1: listener });
  const kinds = ['crash', 'isolate', 'skew', 'slow-disk', 'slow-node'] as const;
  await run.story(async (world) => {
    for (const kind of kinds)
      world.beginFault({ kind, node: 'n9', rate: 1, factor: 2 } as FaultKind)();
    await world.sleep(1);
  });
  expect(run.of('bug')).toEqual([]);
});
