import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { identifyWrite, removeStamp, Stamps } from './stamps.ts';

const value = fc.option(fc.string({ unit: fc.constantFrom('@', '+', '.', '1', 'a', '\n') }));

test('a stamp hides from clients and is unique, whatever the value looks like', async () => {
  const holds = fc.property(value, (written) => {
    const stamps = new Stamps();
    const first = stamps.stamp(written);
    const renewed = stamps.renew(first);
    const all = [first, renewed, stamps.renew(renewed), stamps.stamp(written)];
    expect(all.map(removeStamp)).toEqual(all.map(() => written));
    expect(new Set(all).size).toBe(4);
    expect(all.map((one) => identifyWrite(one) === first)).toEqual([true, true, true, false]);
  });
  await fc.assert(holds, { seed: 1, numRuns: 1000 });
});

test('a key that was never written stays so when it is renewed', () => {
  const renewed = new Stamps().renew(null);
  expect([removeStamp(renewed), identifyWrite(renewed)]).toEqual([null, identifyWrite(null)]);
});
