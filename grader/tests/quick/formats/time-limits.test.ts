import { expect, test } from 'vitest';
import { chooseBudget, chooseTimeout } from '../../../formats/autograder/time-limits.ts';

test.each([
  [1, 9, 10],
  [60, 9, 10],
  [61, 19, 20],
  [200, 39, 40],
  [300, 39, 40],
])('%i scenarios get a budget of %i minutes, and a timeout of %i', (count, budget, timeout) => {
  expect([chooseBudget(count), chooseTimeout(budget)]).toEqual([budget, timeout]);
});

test('a timeout leaves room to write the report', () => {
  expect(chooseTimeout(10)).toBe(20);
});
