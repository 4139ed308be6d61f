/** Finds where two values first differ, because a report truncates long values. */
import { chai, equals, iterableEquality, ObjectContaining } from '@vitest/expect';
import { cutText } from '#harness';

/**
 * The kind of equality that a matcher uses. `strict` distinguishes undefined properties from
 * missing ones, `subset` allows extra properties, and `coercing` compares primitives with `==`.
 */
export type Equality = 'plain' | 'strict' | 'subset' | 'coercing';

type Pair = { readonly path: string; readonly expected: unknown; readonly actual: unknown };

const MISSING = Symbol('missing');
const MAX_DEPTH = 100;
const MAX_CHARS = 200;
/** How many characters of a string to show on each side of the difference. */
const CONTEXT_CHARS = 25;

const format = (value: unknown): string =>
  value === MISSING ? 'nothing' : cutText(chai.util.inspect(value, false, 4), MAX_CHARS);

const isEqual = (a: unknown, b: unknown): boolean => equals(a, b, [iterableEquality]);

const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !('asymmetricMatch' in value);

const tagOf = (value: unknown): string => Object.prototype.toString.call(value);

const formatKey = (key: string): string =>
  /^[a-z_$][\w$]*$/i.test(key) ? `.${key}` : `[${/^\d+$/.test(key) ? key : format(key)}]`;

type Collection = ReadonlyMap<unknown, unknown> | ReadonlySet<unknown>;

/** Like `Map.get` or `Set.has`, but compares keys by value. */
function lookUp(collection: Collection, key: unknown): unknown {
  const [own = key] = isObject(key)
    ? [...collection.keys()].filter((one) => isEqual(one, key))
    : [];
  if (!(collection instanceof Map)) return collection.has(own);
  return collection.has(own) ? collection.get(own) : MISSING;
}

/** Pairs up the children of two containers of the same type. Undefined for any other values. */
function pairChildren({ path, expected, actual }: Pair, equality: Equality): Pair[] | undefined {
  if (expected instanceof ObjectContaining && !expected['inverse'])
    return pairChildren({ path, expected: expected['sample'], actual }, 'subset');
  if (!isObject(expected) || !isObject(actual) || tagOf(expected) !== tagOf(actual))
    return undefined;
  if (expected instanceof Map || expected instanceof Set) {
    const other = actual as unknown as Collection;
    return [...new Set([...expected.keys(), ...other.keys()])].map((key) => ({
      path: `${path}.${expected instanceof Map ? 'get' : 'has'}(${format(key)})`,
      expected: lookUp(expected, key),
      actual: lookUp(other, key),
    }));
  }
  const isList = tagOf(expected).endsWith('Array]');
  if (!isList && tagOf(expected) !== tagOf({})) return undefined;
  const extraKeys = equality === 'subset' && !isList ? [] : Object.keys(actual);
  const read = (object: Record<string, unknown>, key: string): unknown =>
    key in object ? object[key] : MISSING;
  return [...new Set([...Object.keys(expected), ...extraKeys])]
    .filter((key) => isList || equality !== 'plain' || expected[key] !== actual[key])
    .map((key) => ({
      path: path + formatKey(key),
      expected: read(expected, key),
      actual: read(actual, key),
    }));
}

function findDifference(
  pair: Pair,
  equality: Equality,
  outer: readonly unknown[],
): Pair | undefined {
  const { expected, actual } = pair;
  if (outer.includes(expected) || outer.length > MAX_DEPTH) return undefined;
  const children = pairChildren(pair, equality);
  const isCoerced =
    // oxlint-disable-next-line eqeqeq -- this is how the legacy assert.deepEqual compares
    equality === 'coercing' && !isObject(expected) && !isObject(actual) && expected == actual;
  if (!children)
    return isCoerced || (actual !== MISSING && isEqual(actual, expected)) ? undefined : pair;
  for (const child of children) {
    const difference = findDifference(child, equality, [...outer, expected]);
    if (difference) return difference;
  }
  return undefined;
}

/** Narrows two long strings to the characters around their first difference. */
function narrowStrings(pair: Pair): Pair {
  const { path, expected, actual } = pair;
  if (typeof expected !== 'string' || typeof actual !== 'string') return pair;
  if (Math.max(expected.length, actual.length) <= 2 * CONTEXT_CHARS) return pair;
  let index = 0;
  while (expected[index] === actual[index]) index++;
  const [from, to] = [Math.max(0, index - CONTEXT_CHARS), index + CONTEXT_CHARS];
  const excerpt = (text: string): string =>
    (from > 0 ? '…' : '') + text.slice(from, to) + (to < text.length ? '…' : '');
  return {
    path: `${path}${path && ', '}index ${index}`,
    expected: excerpt(expected),
    actual: excerpt(actual),
  };
}

/**
 * Describes the first difference between two values. Returns undefined if they're equal, or if they
 * differ at the top level, where there is no path to point to.
 */
export function describeFirstDifference(
  expected: unknown,
  actual: unknown,
  equality: Equality,
): string | undefined {
  const found = findDifference({ path: '', expected, actual }, equality, []);
  const shown = found && narrowStrings(found);
  if (!shown?.path) return undefined;
  const values = `expected ${format(shown.expected)}, but got ${format(shown.actual)}`;
  return `First difference at ${cutText(shown.path, MAX_CHARS)}: ${values}.`;
}
