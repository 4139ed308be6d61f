import { expect, test } from 'vitest';
import { checkStore, createRandom, type StoreOperation } from '#harness';
import { hasOrder, findOrderError } from '../../../tools/linearizability/brute-force.ts';
import { fuzzChecker, readCore } from '../../../tools/linearizability/fuzz.ts';
import {
  createRandomHistory,
  corruptHistory,
} from '../../../tools/linearizability/random-history.ts';

/** For a larger, different sample, run `npm run linearizable -- --fuzz 1000000`. */
test('the checker and brute force agree on 200,000 small histories', () => {
  const { mismatch, linearizable } = fuzzChecker('agree', 200_000);
  expect(mismatch).toBeUndefined();
  expect(linearizable).toBeGreaterThan(50_000);
  expect(linearizable).toBeLessThan(150_000);
});

const SHAPE = {
  answers: 'all',
  hasUniqueValues: true,
  removals: 0.05,
  duration: 3,
  lost: 0.1,
} as const;

test('a multi-key order respects real time across keys', () => {
  const draw = createRandom('keys', 'linearizability');
  for (let run = 0; run < 500; run++) {
    const history = ['x', 'y', 'z'].flatMap((key) =>
      createRandomHistory(draw, { ...SHAPE, operations: 12, key }),
    );
    const verdict = checkStore(history);
    expect(verdict.status).toBe('yes');
    if (verdict.status === 'yes') expect(findOrderError(history, verdict.order)).toBeUndefined();
  }
});

/**
 * Removes one operation from a counterexample (`core`). Returns undefined if another operation's
 * result depends on the removed one.
 */
function leaveOut(core: readonly StoreOperation[], at: number): StoreOperation[] | undefined {
  const { operation } = core[at] as StoreOperation;
  const rest = core.toSpliced(at, 1);
  if (operation.op === 'get') return rest;
  const isNeeded = rest.some(
    (one) =>
      one.answer === operation.value ||
      // A cas that expects this value may depend on the write too.
      (one.operation.op === 'cas' && one.operation.expected === operation.value),
  );
  return isNeeded ? undefined : rest;
}

test('no operation can be left out of a core, unless an answer depends on it', () => {
  const draw = createRandom('cores', 'linearizability');
  let cores = 0;
  for (let run = 0; run < 2000; run++) {
    const history = corruptHistory(draw, createRandomHistory(draw, { ...SHAPE, operations: 12 }))
      // With appends, an answer depends on more than one write.
      .filter(({ operation }) => operation.op !== 'append');
    const verdict = checkStore(history);
    if (verdict.status !== 'no') continue;
    cores++;
    const core = readCore(history, verdict);
    for (let at = 0; at < core.length; at++) {
      const rest = leaveOut(core, at);
      if (rest) expect(hasOrder(rest), JSON.stringify({ core, at })).toBe(true);
    }
  }
  expect(cores).toBeGreaterThan(200);
});
