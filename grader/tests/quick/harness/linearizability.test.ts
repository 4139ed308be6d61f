import { expect, test } from 'vitest';
import {
  checkModel,
  checkStore,
  createRandom,
  type Model,
  type StoreOperation,
  type Verdict,
} from '#harness';
import { readCore } from '../../../tools/linearizability/fuzz.ts';
import {
  corruptHistory,
  createRandomHistory,
} from '../../../tools/linearizability/random-history.ts';

type OperationEnd = { readonly answer?: string | null; readonly succeeded?: boolean };
type Times = readonly [call: number, end: number];
const NEVER = Infinity;

/** Builds operations on a single key. The result is the last argument, and may be missing. */
const client = (name: string) => ({
  get: ([call, end]: Times, answer: string | null): StoreOperation => ({
    client: name,
    operation: { op: 'get', key: 'x' },
    call,
    return: end,
    answer,
  }),
  put: ([call, end]: Times, value: string | null, result: OperationEnd = {}): StoreOperation => ({
    client: name,
    operation: { op: 'put', key: 'x', value },
    call,
    return: end,
    ...result,
  }),
  append: ([call, end]: Times, value: string, result: OperationEnd = {}): StoreOperation => ({
    client: name,
    operation: { op: 'append', key: 'x', value },
    call,
    return: end,
    ...result,
  }),
  cas: (
    [call, end]: Times,
    [expected, value]: readonly [string | null, string | null],
    result: OperationEnd = {},
  ): StoreOperation => ({
    client: name,
    operation: { op: 'cas', key: 'x', expected, value },
    call,
    return: end,
    ...result,
  }),
});
const [c1, c2, c3] = [client('c1'), client('c2'), client('c3')];

const check = (...history: StoreOperation[]): Verdict => checkStore(history);
const order = (...indices: number[]) => ({ status: 'yes', order: indices });

test('a read that overlaps a write may return the old or the new value', () => {
  expect(check(c1.put([1, 4], 'a'), c2.get([2, 3], 'a'))).toEqual(order(0, 1));
  expect(check(c1.put([1, 4], 'a'), c2.get([2, 3], null))).toEqual(order(1, 0));
});

test('a read that starts after a write returns must see it', () => {
  expect(check(c1.put([1, 2], 'a'), c2.get([3, 4], null))).toEqual({
    status: 'no',
    unexplained: 1,
    reason: 'c2 read null, but c1 had written "a" before c2\'s call began.',
    core: [0, 1],
    blind: [],
  });
});

test('intervals are closed: a read that starts as a write returns overlaps it', () => {
  expect(check(c1.put([1, 2], 'a'), c2.get([2, 3], null)).status).toBe('yes');
});

test('a value that was read cannot disappear again', () => {
  const write = c1.put([1, 9], 'a');
  expect(check(write, c2.get([2, 3], 'a'), c3.get([4, 5], null))).toMatchObject({
    status: 'no',
    core: [0, 1, 2],
  });
});

test('a value cannot be read before its write starts', () => {
  expect(check(c2.get([1, 2], 'a'), c1.put([3, 4], 'a'))).toMatchObject({
    reason: 'c2 read "a" before c1 began to write it.',
  });
  expect(check(c2.get([1, 2], 'a'))).toMatchObject({
    reason: 'c2 read "a", which was never written.',
  });
});

test("a cas that ran twice isn't said to have found a value that was never written", () => {
  expect(check(c1.cas([1, 2], [null, 'a'], { answer: 'a' }))).toMatchObject({
    reason: 'c1\'s cas found "a", which only that same call writes.',
  });
  expect(check(c1.cas([1, 2], [null, 'a'], { answer: 'b' }))).toMatchObject({
    reason: 'c1 found "b", which was never written.',
  });
});

test('two reads by one client are described in order', () => {
  const writes = [c1.put([1, 2], 'a'), c2.put([1, 2], 'b')];
  expect(check(...writes, c3.get([3, 4], 'a'), c3.get([5, 6], 'b'))).toMatchObject({
    reason: 'c3 read "a" and then "b", which no order of the calls explains.',
  });
});

test('a write of unknown outcome may take effect late, once or never', () => {
  const lost = c1.put([1, NEVER], 'a');
  expect(check(lost, c2.get([2, 3], null)).status).toBe('yes');
  expect(check(lost, c2.get([2, 3], null), c2.get([4, 5], 'a')).status).toBe('yes');
  const twice = [c2.get([2, 3], 'a'), c3.put([4, 5], 'b'), c2.get([6, 7], 'a')];
  expect(check(lost, ...twice).status).toBe('no');
});

test('a pending cas whose value was read must have succeeded', () => {
  const lost = c1.cas([1, NEVER], ['a', 'b']);
  expect(check(c2.put([0, 1], 'a'), lost, c3.get([2, 3], 'b')).status).toBe('yes');
  expect(check(c2.put([4, 5], 'a'), lost, c3.get([2, 3], 'b')).status).toBe('no');
});

test('two writes cannot both find the key unset', () => {
  const unset = { answer: null };
  expect(check(c1.put([3, 9], 'b', unset), c2.put([4, 8], 'c', unset))).toMatchObject({
    reason: 'c1 and c2 both found the key unset and wrote to it.',
  });
});

test('two operations cannot both replace a value that was written once', () => {
  const replaced = { answer: 'a' };
  const both = [c1.put([3, 9], 'b', replaced), c2.put([4, 8], 'c', replaced)];
  expect(check(c3.put([1, 2], 'a', { answer: null }), ...both)).toEqual({
    status: 'no',
    unexplained: 1,
    reason: 'c1 and c2 both replaced "a".',
    core: [0, 1, 2],
    blind: [0],
  });
});

test('two writes cannot be observed in both orders', () => {
  const writes = [c1.put([1, 9], 'a'), c2.put([1, 9], 'b')];
  const reads = [c1.get([10, 11], 'a'), c2.get([10, 11], 'b')];
  expect(check(...writes, ...reads)).toMatchObject({ status: 'no', core: [0, 1, 2, 3] });
});

test('a failed cas requires the key to have held a different value', () => {
  const failed = c2.cas([5, 6], ['a', 'c'], { succeeded: false });
  expect(check(c1.put([1, 2], 'a'), failed).status).toBe('no');
  expect(check(c1.put([1, 2], 'a'), c3.put([3, NEVER], 'b'), failed).status).toBe('yes');
});

test('failed cas operations respect real time among themselves', () => {
  const history = [
    c1.put([1, 2], 'a'),
    c1.put([3, 20], 'b'),
    // This cas fails, so the value must already be b.
    c2.cas([4, 5], ['a', 'x'], { succeeded: false }),
    // This later cas also fails, so the value can't be b yet, which is a contradiction.
    c3.cas([6, 7], ['b', 'x'], { succeeded: false }),
  ];
  expect(check(...history).status).toBe('no');
  expect(check(...history.toSpliced(2, 1)).status).toBe('yes');
});

test('a pending append is inferred from later reads', () => {
  const appends = [c1.append([1, 9], 'v1.'), c2.append([1, 9], 'v2.')];
  expect(check(...appends, c3.get([10, 11], 'v2.v1.'))).toEqual(order(1, 0, 2));
  expect(check(...appends, c3.get([10, 11], 'v2.'))).toMatchObject({
    reason: 'c3 read "v2.", but c1 had appended "v1." before c3\'s call began.',
  });
  expect(check(...appends, c3.get([2, 3], 'v1.'), c3.get([4, 5], 'v2.v1.')).status).toBe('no');
});

test('null and the empty string differ, and both can be written repeatedly', () => {
  const empty = c1.put([1, 2], '', { answer: null });
  expect(check(empty, c2.get([3, 4], null)).status).toBe('no');
  expect(check(empty, c2.append([3, 4], '', { answer: '' }), c2.get([5, 6], '')).status).toBe(
    'yes',
  );
  const removed = [c1.put([3, 4], null, { answer: '' }), c1.put([5, 6], '', { answer: null })];
  expect(check(empty, ...removed, c2.get([7, 8], '')).status).toBe('yes');
  expect(check(empty, ...removed, c2.get([7, 8], null)).status).toBe('no');
});

test('a check that runs out of budget is not a pass', () => {
  const history = Array.from({ length: 12 }, (_, i) => c1.put([1, 50], `${i % 6}`));
  const reads = ['1', '1', '2', '2', '1', '1'].map((value, i) =>
    c2.get([60 + 2 * i, 61 + 2 * i], value),
  );
  expect(checkStore([...history, ...reads], { budget: 3 })).toEqual({ status: 'unknown' });
  expect(checkStore([...history, ...reads]).status).toBe('no');
});

type QueueInput = { readonly op: 'push'; readonly value: string } | { readonly op: 'pop' };
const queue: Model<readonly string[], QueueInput, string | null> = {
  initial: [],
  step(state, input, output) {
    if (input.op === 'push') return [...state, input.value];
    return output === undefined || output === (state[0] ?? null) ? state.slice(1) : undefined;
  },
};

test('any model can be checked: a queue returns the oldest item first', () => {
  const push = (value: string, call: number, end: number) => ({
    client: 'c1',
    input: { op: 'push', value } as const,
    output: null,
    call,
    return: end,
  });
  const pop = { client: 'c2', input: { op: 'pop' } as const, output: 'b', call: 5, return: 6 };
  expect(checkModel(queue, [push('a', 1, 3), push('b', 2, 4), pop])).toEqual(order(1, 0, 2));
  expect(checkModel(queue, [push('a', 1, 2), push('b', 3, 4), pop])).toEqual({
    status: 'no',
    reason: 'There is no valid order in which c2 got "b" for {"op":"pop"}.',
    core: [0, 2],
    blind: [0],
  });
});

/** Five overlapping clients write the values 0 to 4 and read them. The `i`th acts at time `i`. */
function createRegisterHistory(length: number, lostShare = 0): StoreOperation[] {
  const draw = createRandom(String(length), 'register');
  let value: string | null = null;
  return Array.from({ length }, (_, i) => {
    const times = [i - 2 * draw(), i + 2 * draw()] as const;
    const caller = client(`c${i % 5}`);
    if (draw() < 0.5) return caller.get(times, value);
    value = String(Math.floor(5 * draw()));
    return caller.put(draw() < lostShare ? [times[0], NEVER] : times, value);
  });
}

test.each([
  [400, 0],
  [1000, 0.01],
  [10_000, 0],
])('one bad read among %i operations is named (%f of writes are lost)', (length, lostShare) => {
  const bad = 0.9 * length;
  const history = createRegisterHistory(length, lostShare);
  const reason = 'c1 read "never", which was never written.';
  const read = c1.get([bad, bad + 1], 'never');
  expect(checkStore([...history, read])).toMatchObject({
    reason,
    core: [length],
    unexplained: length,
  });

  // The value's only write is far outside the window that is shrunk.
  const stale = checkStore([...history, read, c2.put([5, 6], 'never')]);
  expect(stale).toMatchObject({ unexplained: length, core: expect.arrayContaining([length + 1]) });
  expect(stale.reason).toMatch(/^c1 read "never", but c\d had written/);
  expect(stale.core.length).toBeLessThan(5);
});

test('the core of a long random history is never linearizable, and has the bad result', () => {
  const draw = createRandom('long', 'cores');
  let failures = 0;
  for (let i = 0; i < 120; i++) {
    const answers = (['all', 'some', 'none'] as const)[i % 3];
    const shape = {
      operations: 150,
      answers,
      hasUniqueValues: i % 2 === 0,
      duration: 3,
      lost: 0.02,
      removals: 0.1,
    };
    const history = corruptHistory(draw, createRandomHistory(draw, shape));
    const verdict = checkStore(history);
    if (verdict.status !== 'no') continue;
    failures++;
    expect(checkStore(readCore(history, verdict)).status).toBe('no');
    expect(verdict.core).toContain(verdict.unexplained);
  }
  expect(failures).toBeGreaterThan(20);
});
