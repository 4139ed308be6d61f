import { expect, test } from 'vitest';
import { TransactionChecker } from '#harness';
import { fuzzTransactionChecker } from '../../../tools/serializability/fuzz.ts';

/** For a larger, different sample, run `npm run linearizable -- --fuzz 200000`. */
test('the checker and brute force agree on 5,000 histories of transactions', () => {
  const { mismatch, serializable } = fuzzTransactionChecker('agree', 5000);
  expect(mismatch).toBeUndefined();
  expect(serializable).toBeGreaterThan(2500);
  expect(serializable).toBeLessThan(4500);
});

test('two readers that see two writes in opposite orders form a cycle', () => {
  const checker = new TransactionChecker();
  checker.call('w1', [{ op: 'cas', key: 'a', expected: null, value: 'v1' }]);
  checker.call('w2', [{ op: 'cas', key: 'b', expected: null, value: 'v2' }]);
  const readBoth = [
    { op: 'get', key: 'a' },
    { op: 'get', key: 'b' },
  ] as const;
  const [first, second] = [checker.call('r1', readBoth), checker.call('r2', readBoth)];
  expect(checker.answer(first, ['v1', null])).toBeUndefined();
  const error = checker.answer(second, [null, 'v2']);
  const steps = error?.type === 'cycle' ? error.dependencies : [];
  expect(steps.map(({ before, reason }) => `${before.client} ${reason.type}`)).toEqual([
    'r2 replaced',
    'w1 found',
    'r1 replaced',
    'w2 found',
  ]);
});

test('missing an acknowledged write forms a cycle through real time', () => {
  const checker = new TransactionChecker();
  const write = checker.call('w', [{ op: 'cas', key: 'a', expected: null, value: 'v1' }]);
  const early = checker.call('early', [{ op: 'get', key: 'a' }]);
  expect(checker.answer(write, [null])).toBeUndefined();
  const late = checker.call('late', [{ op: 'get', key: 'a' }]);
  expect(checker.answer(early, [null])).toBeUndefined();
  expect(checker.answer(late, [null])).toMatchObject({
    type: 'cycle',
    dependencies: [{ reason: { type: 'replaced' } }, { reason: { type: 'time' } }],
  });
});
