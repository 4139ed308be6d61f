import { expect, test } from 'vitest';
import { createDice } from '#harness';
import { majorityIndexOf } from './majority-index.ts';

test('majorityIndexOf agrees with sorting, even if some servers are not listed', () => {
  const dice = createDice('majority', '');
  for (let i = 0; i < 2000; i++) {
    const servers = dice.integer(1, 7);
    const indexes = Array.from({ length: dice.integer(0, servers) }, () => dice.integer(0, 4));
    const sorted = indexes.toSorted((a, b) => b - a);
    expect(majorityIndexOf(indexes, servers)).toBe(sorted[Math.floor(servers / 2)] ?? 0);
  }
});
