import assert from 'node:assert';
import { expect, test } from 'vitest';
import { formatVerdict, readProblem } from './read-problem.ts';

const { question, answer } = readProblem(15);

/** `data` counts the puts that this copy has seen. */
type Group = { status: 'serving' | 'frozen' | 'absent'; num: number; data: number };
type Cluster = {
  groups: Record<string, Group>;
  /** The data that each configuration's install carries, once its freeze has returned it. */
  carried: Record<number, number>;
  /** How many of the controller's requests have been answered, even if the reply was lost. */
  answered: number;
  puts: number;
  hasMissedPut: boolean;
};
type Change = 'none' | 'installs again' | 'resets num' | 'deletes any copy';

const PLAN = [...question.intro.find(/works through `(.+?)`/)[0].split(' '), 'F4', 'I4', 'D4'];
const START: Cluster = {
  groups: { g1: { status: 'serving', num: 1, data: 0 }, g2: { status: 'absent', num: 0, data: 0 } },
  carried: {},
  answered: 0,
  puts: 0,
  hasMissedPut: false,
};

/** Even configurations move the shard from g1 to g2, and odd ones move it back. */
const findReceiver = (kind: string, k: number): string =>
  (kind === 'I') === (k % 2 === 0) ? 'g2' : 'g1';

/** Returns the cluster after a request such as "F2", or a call such as "put@g2". */
function takeStep(before: Cluster, step: string, change: Change): Cluster {
  const cluster = structuredClone(before);
  if (step.includes('@')) {
    const [call, id] = step.split('@');
    const group = cluster.groups[id];
    assert(group.status === 'serving', `${id} is not serving`);
    if (call === 'put') group.data = ++cluster.puts;
    else cluster.hasMissedPut ||= group.data !== cluster.puts;
    return cluster;
  }
  assert(PLAN.slice(0, cluster.answered + 1).includes(step), `${step} has not been sent`);
  const [kind, k] = [step[0], Number(step[1])];
  const group = cluster.groups[findReceiver(kind, k)];
  const isFrozenForK = (): boolean => group.status === 'frozen' && group.num === k;
  if (kind === 'F') {
    if (group.status === 'serving' && k > group.num)
      Object.assign(group, { status: 'frozen', num: k });
    if (!isFrozenForK()) return cluster;
    cluster.carried[k] ??= group.data;
  } else if (kind === 'I') {
    if (k > group.num || (change === 'installs again' && k === group.num))
      Object.assign(group, { status: 'serving', num: k, data: cluster.carried[k] });
  } else if (change === 'deletes any copy' ? group.status === 'frozen' : isFrozenForK())
    Object.assign(group, { status: 'absent', num: change === 'resets num' ? 0 : group.num });
  if (step === PLAN[cluster.answered]) cluster.answered++;
  return cluster;
}

const run = (steps: string[], change: Change): Cluster =>
  steps.reduce((cluster, step) => takeStep(cluster, step, change), START);

test('(a) the groups after each prefix of the requests', () => {
  const steps = question.a.inlineCode[0].split(' ');
  const rows = question.a.find(/\b(\d)(?=,| and| of)/).map((count) => {
    const { groups } = run(steps.slice(0, Number(count)), 'none');
    return [count, ...Object.values(groups).map(({ status, num }) => `${status}, ${num}`)];
  });
  expect(answer.a.rows).toEqual(rows);
});

test('(b) each change lets a get miss a put', () => {
  const [first, second] = answer.b.find(/`(F2.+?)`/).map((steps) => steps.split(' '));
  expect(run(first, 'installs again').hasMissedPut).toBe(true);
  expect(run(first, 'none').hasMissedPut).toBe(false);
  expect(run(second, 'resets num').hasMissedPut).toBe(true);
  expect(() => run(second, 'none')).toThrow('g2 is not serving');
});

/** Whether the controller may still be waiting for a freeze's reply, and the data is gone. */
function isStuck({ groups, answered }: Cluster): boolean {
  const isAbsent = Object.values(groups).every(({ status }) => status === 'absent');
  return isAbsent && PLAN.slice(answered - 1, answered + 1).some((step) => step.startsWith('F'));
}

/** Tries every order in which the requests of these moves, and their duplicates, can arrive. */
function canGetStuck(moves: number, change: Change): boolean {
  const reached = new Map([[JSON.stringify(START), START]]);
  for (const cluster of reached.values())
    for (const step of PLAN.slice(0, Math.min(cluster.answered + 1, 3 * moves))) {
      const next = takeStep(cluster, step, change);
      reached.set(JSON.stringify(next), next);
    }
  return [...reached.values()].some(isStuck);
}

test('(c) deleting any frozen copy loses the shard only with a third move', () => {
  expect(answer.c.bold).toEqual(
    [2, 3].map((moves) => formatVerdict(canGetStuck(moves, 'deletes any copy'))),
  );
  expect(isStuck(run(answer.c.find(/`(F2.+?)`/)[0].split(' '), 'deletes any copy'))).toBe(true);
  expect(canGetStuck(3, 'none')).toBe(false);
});

/** Runs the table in (d). Returns the executed calls, and an entry before and after the install. */
function runCalls(merge: (own: number, received: number) => number): [number[], number[]] {
  const owners = Object.fromEntries(
    answer.d.find(/(g\d serve shard \w)/).map((text) => [text.at(-1), text.slice(0, 2)]),
  );
  const highest: Record<string, number> = { g1: 0, g2: 0 };
  const executed: number[] = [];
  const entries: number[] = [];
  for (const [, event] of answer.d.rows) {
    const [, call, shard, group] = /^call (\d) appends to (\w) at (g\d)$/.exec(event) ?? [];
    if (call) {
      assert.equal(owners[shard], group);
      if (Number(call) > highest[group]) executed.push((highest[group] = Number(call)));
    } else {
      const [moved, , , from, , to] = event.split(' ');
      assert.equal(owners[moved], from);
      owners[moved] = to;
      entries.push(highest[to], (highest[to] = merge(highest[to], highest[from])));
    }
  }
  return [executed, entries];
}

test('(d) overwriting the table repeats a call, and keeping the higher entry does not', () => {
  expect(runCalls((_own, received) => received)).toEqual([[1, 2, 2], answer.d.bold.map(Number)]);
  expect(runCalls(Math.max)[0]).toEqual([1, 2]);
});
