/**
 * Characters that can mislead a terminal or a reader: control characters other than newline, lone
 * surrogates, and zero-width or bidirectional formatting characters.
 */
const CONTROL_CHARS =
  /(?!\n)[\p{Cc}\p{Cs}\p{Default_Ignorable_Code_Point}\u2028\u2029\uFFF9-\uFFFB]/gu;

/** Most strings are like this, and testing for it is much faster than for `CONTROL_CHARS`. */
const PRINTABLE_ASCII = /^[ -~]*$/;

/** Replaces control characters with `·` for printing. Keeps newlines and our color codes. */
export const escapeLine = (line: string): string =>
  line
    // oxlint-disable-next-line no-control-regex -- these are our colors, such as ESC[31m
    .split(/(\u001B\[(?:[012]|3[123])m)/u)
    .map((part, i) => (i % 2 === 1 ? part : part.replace(CONTROL_CHARS, '·')))
    .join('');

/**
 * Fields that keep their newlines, because they are parsed by line. The CLI also passes `error` as
 * the key to print its own multiline messages.
 */
const MULTILINE_FIELDS: ReadonlySet<string> = new Set(['stack', 'error']);

/**
 * Returns a deep copy of `value` with newlines replaced by spaces (except in `MULTILINE_FIELDS`),
 * and other control characters by `·`. Submissions control the text of errors, names and messages,
 * and must not be able to forge lines in a report.
 */
export function escapeControlChars<T>(value: T, key = ''): T {
  if (typeof value === 'string') {
    if (PRINTABLE_ASCII.test(value)) return value;
    const escaped = value.replace(CONTROL_CHARS, '·');
    return (MULTILINE_FIELDS.has(key) ? escaped : escaped.replaceAll('\n', ' ')) as T;
  }
  if (Array.isArray(value)) return value.map((item: unknown) => escapeControlChars(item)) as T;
  // A script (a recorded run) must replay exactly, and is never printed.
  if (typeof value !== 'object' || value === null || key === 'script') return value;
  const fields = Object.entries(value).map(([name, field]) => [
    escapeControlChars(name),
    escapeControlChars(field, name),
  ]);
  return Object.fromEntries(fields) as T;
}
