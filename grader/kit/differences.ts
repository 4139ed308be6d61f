/** A structural diff of two values, for error messages. */
import { isFields, type Plain } from '#harness';
import { findOwn, toText, type Fields } from './values.ts';

/** A single difference. `expected` or `actual` is undefined if the path is missing on that side. */
export type Difference = {
  readonly keys: readonly (string | number)[];
  /** For example, `groups.g2[0]`. Empty if the values differ at the top level. */
  readonly path: string;
  readonly expected: Plain | undefined;
  readonly actual: Plain | undefined;
};

const formatPath = (keys: Difference['keys']): string =>
  keys
    .map((key) =>
      typeof key === 'string' && /^[\w/-]+$/.test(key) ? `.${key}` : `[${JSON.stringify(key)}]`,
    )
    .join('')
    .replace(/^\./, '');

/** Lists the innermost differences between two values, in field order. */
export function listDifferences(
  expected: Plain | undefined,
  actual: Plain | undefined,
  keys: Difference['keys'] = [],
): Difference[] {
  if (expected === actual) return [];
  if (Array.isArray(expected) && Array.isArray(actual)) {
    const length = Math.max(expected.length, actual.length);
    return Array.from({ length }, (_, i) => i).flatMap((i) =>
      listDifferences(expected[i] as Plain, actual[i] as Plain, [...keys, i]),
    );
  }
  if (!isFields(expected) || !isFields(actual))
    return [{ keys, path: formatPath(keys), expected, actual }];
  const [expectedFields, actualFields]: Fields[] = [expected, actual];
  return [...new Set([...Object.keys(expected), ...Object.keys(actual)])].flatMap((key) =>
    listDifferences(findOwn(expectedFields, key), findOwn(actualFields, key), [...keys, key]),
  );
}

const MAX_VALUE_LENGTH = 60;
/** How many characters of context to show before the first difference in a long value. */
const CONTEXT_CHARS = 15;

/** Formats both values as JSON, so 1 and "1" differ. Long values are trimmed to the difference. */
function formatBoth({ expected, actual }: Difference): string[] {
  const texts = [expected, actual].map((value) =>
    value === undefined ? 'missing' : JSON.stringify(value),
  );
  const [a = '', b = ''] = texts;
  let prefixLength = 0;
  while (prefixLength < a.length && a[prefixLength] === b[prefixLength]) prefixLength++;
  const isShort = texts.every(({ length }) => length <= MAX_VALUE_LENGTH);
  const from = isShort ? 0 : Math.max(0, prefixLength - CONTEXT_CHARS);
  const to = from + MAX_VALUE_LENGTH;
  return texts.map(
    (text) => `${from > 0 ? '…' : ''}${text.slice(from, to)}${text.length > to ? '…' : ''}`,
  );
}

/**
 * Describes the first difference, such as `groups.g2[0] is "s9" instead of "s2"`.
 * @param name the name of the value, used as a prefix of the path
 */
export function describeDifference(
  name: string,
  expected: Plain | undefined,
  actual: Plain | undefined,
): string {
  const [first, ...others] = listDifferences(expected, actual);
  if (!first) return `${name} is the same`;
  const [wanted, got] = formatBoth(first);
  const path = `${name}${/^$|^\[/.test(first.path) ? '' : '.'}${first.path}`;
  const more = others.length === 1 ? '1 more difference' : `${others.length} more differences`;
  const suffix = others.length === 0 ? '' : ` (${more})`;
  if (first.expected === undefined) return `${path} is ${got}, but should be absent${suffix}`;
  if (first.actual === undefined) return `${path} is missing, but should be ${wanted}${suffix}`;
  return `${path} is ${got} instead of ${wanted}${suffix}`;
}

/**
 * If two values look identical when formatted with `toText`, returns a sentence that explains how
 * they differ. Otherwise, returns ''.
 */
export const explainIfAlike = (name: string, expected: Plain, actual: Plain): string =>
  toText(expected) === toText(actual)
    ? ` The difference: ${describeDifference(name, expected, actual)}.`
    : '';
