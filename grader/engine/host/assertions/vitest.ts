/** What a suite gets when it imports 'vitest': the matchers, without the test runner. */
import {
  chai,
  customMatchers,
  GLOBAL_EXPECT,
  JestAsymmetricMatchers,
  JestChaiExpect,
  JestExtend,
  setState,
  type ExpectStatic,
  type MatchersObject,
} from '@vitest/expect';

for (const plugin of [JestExtend, JestChaiExpect, JestAsymmetricMatchers]) chai.use(plugin);
chai.config.truncateThreshold = 80;

/**
 * These matchers throw a TypeError when given a value such as undefined. We convert that error to a
 * failed assertion, because the bad value came from the program being graded. Otherwise, the error
 * would be blamed on the suite.
 */
const TYPED_MATCHERS = [
  'toBeGreaterThan',
  'toBeGreaterThanOrEqual',
  'toBeLessThan',
  'toBeLessThanOrEqual',
  'toContain',
  'toContainEqual',
  'toHaveLength',
  'toHaveProperty',
  'toMatch',
];

type Matcher = (this: object, ...args: unknown[]) => unknown;

const matchers = chai.Assertion.prototype as unknown as Record<string, Matcher>;
for (const name of TYPED_MATCHERS) {
  const match = matchers[name];
  matchers[name] = function (...args): unknown {
    try {
      return match?.apply(this, args);
    } catch (error) {
      if (!(error instanceof TypeError)) throw error;
      const { flag, inspect } = chai.util;
      const call = `${name}(${args.map((arg) => inspect(arg)).join(', ')})`;
      const text = `${call} can't be applied to ${inspect(flag(this, 'object'))}`;
      throw new chai.AssertionError([flag(this, 'message'), text].filter(Boolean).join(': '));
    }
  };
}

// Record the matcher's name on each error, so that the diff can use the same kind of equality.
for (const name of ['toBe', 'toEqual', 'toStrictEqual', 'toMatchObject', 'toHaveProperty']) {
  const match = matchers[name];
  matchers[name] = function (...args): unknown {
    try {
      return match?.apply(this, args);
    } catch (error) {
      throw error instanceof chai.AssertionError ? Object.assign(error, { matcher: name }) : error;
    }
  };
}

const extensible = chai.expect as unknown as {
  extend: (target: unknown, added: MatchersObject) => void;
};

export const { assert } = chai;
export const expect = Object.assign(chai.expect.bind(undefined), chai.expect, {
  assert,
  extend: (added: MatchersObject): void => extensible.extend(expect, added),
  // A scenario is all or nothing, so there is no point in continuing after a failure.
  soft: chai.expect,
  unreachable: (message = 'expected not to be reached'): never => chai.assert.fail(message),
}) as unknown as ExpectStatic;

setState({}, expect);
(globalThis as Record<symbol, unknown>)[GLOBAL_EXPECT] ??= expect;
expect.extend(customMatchers);
