/**
 * A `node:assert` replacement for simulated nodes. The real module reads source files, leaks its
 * internals to the objects it prints, and words its messages differently in each Node version. This
 * one is stateless, so all nodes can share it.
 */
import { isDeepEqual, isDeepStrictEqual, isLooselyEqual } from './deep-equal.ts';
import { formatValue } from '#harness';

type Message = string | Error | undefined;
type Details = { actual?: unknown; expected?: unknown; operator?: string };

const MAX_CHARS = 300;
const show = (value: unknown): string => formatValue(value, MAX_CHARS);

class AssertionError extends Error {
  readonly code = 'ERR_ASSERTION';

  constructor({ message, ...details }: Details & { message?: string } = {}) {
    super(message ?? `${show(details.actual)} ${details.operator} ${show(details.expected)}`);
    this.name = 'AssertionError';
    Object.assign(this, { generatedMessage: message === undefined }, details);
  }
}

function throwFailure(message: Message, fallback: string, details: Details): never {
  if (message instanceof Error) throw message;
  const error = new AssertionError({ message: message ?? fallback, ...details });
  throw Object.assign(error, { generatedMessage: message === undefined });
}

const createOk =
  () =>
  (actual: unknown, message?: Message): void => {
    if (actual) return;
    const details = { actual, expected: true, operator: '==' };
    throwFailure(message, `expected a truthy value, but got ${show(actual)}`, details);
  };

const createComparison =
  (operator: string, compare: (a: unknown, b: unknown) => boolean, verb: string) =>
  (actual: unknown, expected: unknown, message?: Message): void => {
    const isNegated = /^(not|doesNot)/.test(operator);
    if (compare(actual, expected) !== isNegated) return;
    const fallback = `expected ${show(actual)} ${verb} ${show(expected)}`;
    throwFailure(message, fallback, { actual, expected, operator });
  };

const matches = (text: unknown, pattern: unknown): boolean => {
  if (typeof text !== 'string' || !(pattern instanceof RegExp))
    throw new TypeError('assert.match and assert.doesNotMatch require a string and a RegExp');
  return pattern.test(text);
};

/** @param expected a class, a RegExp, a validation function, or an object of expected fields */
function matchesError(error: unknown, expected: unknown): boolean {
  if (expected === undefined) return true;
  if (expected instanceof RegExp) return expected.test(String(error));
  if (typeof expected === 'function') {
    if (expected.prototype !== undefined && error instanceof expected) return true;
    const isErrorClass = expected === Error || expected.prototype instanceof Error;
    return !isErrorClass && expected.call({}, error) === true;
  }
  if (typeof error !== 'object' || error === null) return false;
  const errorKeys = expected instanceof Error ? ['name', 'message'] : [];
  return [...Object.keys(expected as object), ...errorKeys].every((name) => {
    const value = Reflect.get(error, name);
    const pattern = Reflect.get(expected as object, name);
    if (typeof value === 'string' && pattern instanceof RegExp) return pattern.test(value);
    return name in error && isDeepStrictEqual(value, pattern);
  });
}

type Thrown = readonly [] | readonly [error: unknown]; // Empty if nothing was thrown.
type Expectation = [expected?: unknown, message?: Message];

/** As in Node, a string in place of the expected error is the message. */
const readExpectation = ([expected, message]: Expectation): Expectation =>
  typeof expected === 'string' ? [undefined, expected] : [expected, message];

function catchError(block: () => unknown): Thrown {
  if (typeof block !== 'function') throw new TypeError('this assertion requires a function');
  try {
    block();
    return [];
  } catch (error) {
    return [error];
  }
}

async function catchRejection(block: Promise<unknown> | (() => unknown)): Promise<Thrown> {
  const promise = typeof block === 'function' ? block() : block;
  try {
    await promise;
    return [];
  } catch (error) {
    return [error];
  }
}

function expectError(operator: string, thrown: Thrown, expectation: Expectation): void {
  const [expected, message] = readExpectation(expectation);
  const details = { actual: thrown[0], expected, operator };
  if (thrown.length === 0) throwFailure(message, 'expected an error, but none was thrown', details);
  if (!matchesError(thrown[0], expected))
    throwFailure(message, `expected ${show(thrown[0])} to match ${show(expected)}`, details);
}

function expectNoError(operator: string, thrown: Thrown, expectation: Expectation): void {
  if (thrown.length === 0) return;
  const [[actual], [expected, message]] = [thrown, readExpectation(expectation)];
  if (!matchesError(actual, expected)) throw actual;
  throwFailure(message, `expected no error, but got ${show(actual)}`, { actual, operator });
}

const common = {
  AssertionError,
  ok: createOk(),
  strictEqual: createComparison('strictEqual', Object.is, 'to be'),
  notStrictEqual: createComparison('notStrictEqual', Object.is, 'not to be'),
  deepStrictEqual: createComparison('deepStrictEqual', isDeepStrictEqual, 'to equal'),
  notDeepStrictEqual: createComparison('notDeepStrictEqual', isDeepStrictEqual, 'not to equal'),
  match: createComparison('match', matches, 'to match'),
  doesNotMatch: createComparison('doesNotMatch', matches, 'not to match'),
  fail: (message?: Message): never => throwFailure(message, 'Failed', { operator: 'fail' }),
  ifError: (actual: unknown): void => {
    if (actual === undefined || actual === null) return;
    const details = { actual, expected: null, operator: 'ifError' };
    throwFailure(undefined, `expected no error, but got ${show(actual)}`, details);
  },
  throws: (block: () => unknown, ...expectation: Expectation): void =>
    expectError('throws', catchError(block), expectation),
  doesNotThrow: (block: () => unknown, ...expectation: Expectation): void =>
    expectNoError('doesNotThrow', catchError(block), expectation),
  rejects: async (block: Promise<unknown> | (() => unknown), ...expectation: Expectation) =>
    expectError('rejects', await catchRejection(block), expectation),
  doesNotReject: async (block: Promise<unknown> | (() => unknown), ...expectation: Expectation) =>
    expectNoError('doesNotReject', await catchRejection(block), expectation),
};

const strict = Object.assign(createOk(), common, {
  equal: common.strictEqual,
  notEqual: common.notStrictEqual,
  deepEqual: common.deepStrictEqual,
  notDeepEqual: common.notDeepStrictEqual,
});
Object.assign(strict, { strict });

export const assert = Object.assign(createOk(), common, {
  equal: createComparison('equal', isLooselyEqual, 'to be'),
  notEqual: createComparison('notEqual', isLooselyEqual, 'not to be'),
  deepEqual: createComparison('deepEqual', isDeepEqual, 'to equal'),
  notDeepEqual: createComparison('notDeepEqual', isDeepEqual, 'not to equal'),
  strict,
});

/** The Node modules that a submission may import, keyed by import specifier. */
export const NODE_MODULES: Readonly<Record<string, object>> = {
  assert,
  'node:assert': assert,
  'assert/strict': strict,
  'node:assert/strict': strict,
};
