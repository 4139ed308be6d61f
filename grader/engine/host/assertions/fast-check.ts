/** What a suite gets when it imports 'fast-check'. */
import * as fc from 'fast-check';
import { checkAfterRun } from '../../run/assertions.ts';
import { WatchedProperty } from '../../run/watched-property.ts';

export * from 'fast-check';

/** Like the original, but a scenario that ignores the result is broken. */
export const assert: typeof fc.assert = (...args) => {
  const property = new WatchedProperty(fc.assert(...args));
  checkAfterRun(() => property.throwIfIgnored());
  return property;
};
