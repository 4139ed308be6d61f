/** Detects unsupported fields that could affect the verdict. Most others are harmless metadata. */

const OTHER_KEY = /^(k|.*key.*|register|path|name|object|item|var.*)$/i;
/** Namespace fields, which let the same key refer to different objects. */
const KEY_SPACE = /^(table|bucket|namespace|ns|db|database|collection)$/i;
export const OTHER_OUTCOME =
  /^(ok\??|type|status|err.*|succe.*|fail.*|outcome|timed?[-_]?out\??)$/i;

/**
 * Metadata fields, such as who ran an operation, where and when. These count as keys only if their
 * names match `OTHER_KEY` too.
 */
const METADATA = new RegExp(
  'time|index|node|host|server|replica|leader|client|process|thread|worker|session|seq|' +
    'request|msg|trace|comment|note|latency|duration|elapsed|^(op[-_]?id|ts|term|line)$',
  'i',
);

/** A field with at least this many values and no duplicates is assumed to be an operation ID. */
const MIN_NUMBERED = 10;

/**
 * Finds an unsupported field that might be the key, or part of the key, of each operation.
 * @param operations each operation's unsupported fields, with their values as strings
 */
export function findPossibleKeyField(
  operations: readonly ReadonlyMap<string, string>[],
  hasKeys: boolean,
): { readonly field: string; readonly index: number } | undefined {
  const values = new Map<string, { index: number; count: number; all: Set<string> }>();
  for (const [index, fields] of operations.entries())
    for (const [field, value] of fields) {
      const seen = values.get(field) ?? { index, count: 0, all: new Set<string>() };
      values.set(field, seen);
      seen.count++;
      seen.all.add(value);
    }
  for (const [field, { index, count, all }] of values) {
    if (all.size === 1 && count === operations.length) continue;
    const isNumbering =
      all.size === count && (count >= MIN_NUMBERED || /^(id|n|no|i)$/i.test(field));
    const mayBeKey = count === operations.length && !isNumbering && !METADATA.test(field);
    if (KEY_SPACE.test(field) || (!hasKeys && (mayBeKey || OTHER_KEY.test(field))))
      return { field, index };
  }
  return undefined;
}

export const isNamedLikeKey = (field: string): boolean => OTHER_KEY.test(field);
