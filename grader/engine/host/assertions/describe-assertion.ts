import { AssertionError } from 'node:assert';
import { stripVTControlCharacters } from 'node:util';
import { chai } from '@vitest/expect';
import { cutText } from '#harness';
import { recognizeAssertions } from '../../run/assertions.ts';
import { describeFirstDifference, type Equality } from './first-difference.ts';

type Failure = Error & {
  expected?: unknown;
  actual?: unknown;
  showDiff?: boolean;
  operator?: string;
  matcher?: string;
};

const MAX_CHARS = 1500;

/** Tests the class, not the name, since course or student code may define an AssertionError. */
function isFailure(error: unknown): error is Failure {
  // `.resolves` wraps any rejection, even a bug in the suite, so check the wrapped error too.
  if (error instanceof chai.AssertionError) return !('cause' in error) || isFailure(error.cause);
  // vitest doesn't export the class that custom matchers throw.
  const isCustom = error instanceof Error && Object.hasOwn(error, '__vitest_error_context__');
  return isCustom || error instanceof AssertionError;
}

const format = (value: unknown): string => cutText(chai.util.inspect(value, false, 20), MAX_CHARS);

/** Values up to this length are easy to compare by eye. */
const MAX_SHORT_CHARS = 40;

/** The matchers and `node:assert` operators that test for equality. */
const EQUALITIES: Readonly<Record<string, Equality>> = {
  toBe: 'strict',
  toEqual: 'plain',
  toStrictEqual: 'strict',
  toMatchObject: 'subset',
  toHaveProperty: 'plain',
  strictEqual: 'strict',
  deepStrictEqual: 'strict',
  deepEqual: 'coercing',
  '==': 'coercing',
};

/** Returns the report text for a failed assertion, or undefined for any other error. */
export function describeAssertion(error: unknown): string | undefined {
  if (!isFailure(error)) return undefined;
  const nodeError = error instanceof AssertionError ? error : undefined;
  // Node's own messages vary by version, and can quote the suite's source code.
  const message = nodeError?.generatedMessage
    ? `Assertion failed (${nodeError.operator})`
    : stripVTControlCharacters(error.message).replace(' // Object.is equality', '');
  const text = cutText(message.trim(), MAX_CHARS).replace(/(?<![.!?])$/, '.');
  const [expected, actual] = [format(error.expected), format(error.actual)];
  const not = /^(not|doesNot|!)/.test(nodeError?.operator ?? '') ? 'not ' : '';
  // Don't repeat the values if vitest's message already quotes both in full.
  const isQuoted = !nodeError && text.includes(expected) && text.includes(actual);
  const equality = EQUALITIES[error.matcher ?? error.operator ?? ''];
  const isLong = Math.max(expected.length, actual.length) > MAX_SHORT_CHARS;
  const difference =
    equality && isLong && describeFirstDifference(error.expected, error.actual, equality);
  if (difference) return `${text} ${difference}`;
  if (error.showDiff === false || isQuoted || not + expected === actual) return text;
  return `${text} Expected: ${not}${expected}. Actual: ${actual}.`;
}

recognizeAssertions(describeAssertion);
