import { expect, test } from 'vitest';
import { checkStore, createRandom, type StoreOperation } from '#harness';
import {
  createRandomHistory,
  corruptHistory,
} from '../../../../tools/linearizability/random-history.ts';
import { KeyHistory } from './key-history.ts';
import type { StoreCall } from '../facts/store-calls.ts';

type Moment = { readonly call: StoreCall; readonly at: number; readonly isEnd: boolean };

/**
 * Sorts the calls' start and end events by time. On a tie, starts come first, so that the calls
 * count as overlapping.
 */
function listMoments(history: readonly StoreOperation[]): Moment[] {
  const moments = history.flatMap(({ client, operation, call: at, return: end }) => {
    const call = { client, operation, order: 0, endOrder: Infinity } as StoreCall;
    return [
      { call, at, isEnd: false },
      { call, at: end, isEnd: true },
    ];
  });
  return moments.toSorted((a, b) => (a.at === b.at ? +a.isEnd - +b.isEnd : a.at < b.at ? -1 : 1));
}

/**
 * Returns the index of the first violation according to `KeyHistory` and according to the full
 * checker. An index of -1 means that there is no violation.
 */
function findViolations(history: readonly StoreOperation[]): [number, number] {
  const key = new KeyHistory();
  const answers = new Map(history.map((one) => [one.operation, one.answer]));
  const found: [number, number] = [-1, -1];
  for (const [order, { call, at, isEnd }] of listMoments(history).entries()) {
    if (!isEnd) {
      key.calls.push(Object.assign(call, { order }));
      continue;
    }
    if (at === Infinity) break;
    Object.assign(call, { endOrder: order, answer: answers.get(call.operation) });
    const all = key.calls.map((one) => ({ ...one, call: one.order, return: one.endOrder }));
    if (key.findViolation(call)) found[0] = order;
    if (checkStore(all).status === 'no') found[1] = order;
    if (Math.max(...found) >= 0) break;
  }
  return found;
}

test('the incremental check finds a violation at the same call as a full check', () => {
  const draw = createRandom('answers', 'key history');
  let violations = 0;
  for (let run = 0; run < 2000; run++) {
    const history = createRandomHistory(draw, {
      operations: 12,
      answers: 'all',
      hasUniqueValues: draw() < 0.6,
      removals: 0.1,
      duration: draw() * 5,
      lost: draw() * 0.4,
    });
    const candidate = draw() < 0.6 ? corruptHistory(draw, history) : history;
    const [here, there] = findViolations(candidate);
    expect(here, JSON.stringify(candidate)).toBe(there);
    if (here >= 0) violations++;
  }
  expect(violations).toBeGreaterThan(300);
  expect(violations).toBeLessThan(1700);
});
