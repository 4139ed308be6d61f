import { createHmac, scryptSync } from 'node:crypto';
import { expect, test } from 'vitest';
import { deriveSeed } from '../../../../engine/parent/scenarios/salt.ts';

test('a salted seed is an HMAC under a stretched salt, as Node computes it', () => {
  const secret = scryptSync('pepper', 'partial-failure/seeds', 32, { N: 2 ** 15, maxmem: 2 ** 26 });
  const key = createHmac('sha256', secret).update('1/1a-herd/2').digest('hex').slice(0, 16);
  expect(deriveSeed('1a-herd', 2, { salt: 'pepper' })).toBe(`1/1a-herd/2/k${key}`);
});

test('default seeds are unchanged, and a key selects the salted seeds of earlier releases', () => {
  expect(deriveSeed('1a-herd', 2, {})).toBe('1/1a-herd/2');
  expect(deriveSeed('1a-herd', 2, { seedKey: 'pepper' })).toBe('1/1a-herd/2/pepper');
});
