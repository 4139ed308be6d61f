/** What a test gets when it imports 'fast-check'. */
import { setImmediate } from 'node:timers/promises';
import * as fc from 'fast-check';
import { onTestFinished, TestRunner } from 'vitest';
import { WatchedProperty } from '../../engine/run/watched-property.ts';

export * from 'fast-check';

/** Like the original, but a test that ignores the result fails. */
export const assert: typeof fc.assert = (...args) => {
  // Outside a test, vitest itself reports the rejection.
  if (!TestRunner.getCurrentTest()) return fc.assert(...args);
  const property = new WatchedProperty(fc.assert(...args));
  onTestFinished(async () => {
    // A property that awaits nothing of its own has finished by the next task.
    await setImmediate();
    property.throwIfIgnored();
  });
  return property;
};
