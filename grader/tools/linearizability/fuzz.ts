import { checkStore, createRandom, type StoreOperation, type Verdict } from '#harness';
import { findOrderError, hasOrder } from './brute-force.ts';
import { createRandomHistory, corruptHistory, type Draw } from './random-history.ts';

export type FuzzResult = {
  readonly compared: number;
  readonly linearizable: number;
  readonly mismatch?: { readonly error: string; readonly history: readonly StoreOperation[] };
};

function createFuzzHistory(draw: Draw): StoreOperation[] {
  const history = createRandomHistory(draw, {
    operations: 1 + Math.floor(draw() ** 1.5 * 9),
    answers: draw() < 0.4 ? 'all' : draw() < 0.5 ? 'some' : 'none',
    hasUniqueValues: draw() < 0.6,
    removals: draw() < 0.5 ? 0 : 0.15,
    duration: draw() * 5,
    lost: draw() * 0.4,
  });
  return draw() < 0.7 ? corruptHistory(draw, corruptHistory(draw, history)) : history;
}

/**
 * Extracts a verdict's counterexample. Writes whose results the counterexample ignores (`blind`)
 * become plain puts with no result.
 */
export function readCore(
  history: readonly StoreOperation[],
  { core, blind }: Extract<Verdict, { status: 'no' }>,
): StoreOperation[] {
  return core.map((index) => {
    const one = history[index] as StoreOperation;
    const { client, operation, call, return: end } = one;
    if (!blind.includes(index) || operation.op === 'get') return one;
    const value =
      operation.op === 'append' ? (one.answer ?? '') + operation.value : operation.value;
    return { client, operation: { op: 'put', key: operation.key, value }, call, return: end };
  });
}

/** Checks a verdict on a single-key history by brute force. Returns a message if it is wrong. */
export function findVerdictError(
  history: readonly StoreOperation[],
  verdict: Verdict,
): string | undefined {
  const expected = hasOrder(history) ? 'yes' : 'no';
  if (verdict.status !== expected)
    return `the checker says ${verdict.status}, and brute force says ${expected}`;
  if (verdict.status === 'yes') return findOrderError(history, verdict.order);
  if (verdict.status === 'no' && hasOrder(readCore(history, verdict)))
    return `an order explains the core ${verdict.core.join(', ')}`;
  return undefined;
}

/** Compares the checker with brute force on random histories, stopping at the first mismatch. */
export function fuzzChecker(seed: string, histories: number): FuzzResult {
  const draw = createRandom(seed, 'linearizability');
  let linearizable = 0;
  for (let compared = 1; compared <= histories; compared++) {
    const history = createFuzzHistory(draw);
    const verdict = checkStore(history);
    const error = findVerdictError(history, verdict);
    if (error !== undefined) return { compared, linearizable, mismatch: { error, history } };
    if (verdict.status === 'yes') linearizable++;
  }
  return { compared: histories, linearizable };
}
