/** Corrupts one position inside a valid value. */

/** The replacement values. `undefined` removes a field. */
export const WRONG_VALUES: readonly unknown[] = [
  undefined,
  null,
  true,
  0,
  -1,
  1.5,
  2 ** 40,
  '',
  'x',
  '__proto__',
  'constructor',
  [],
  [null],
  {},
  // Throws when converted to a string or compared with a number.
  { toString: null, valueOf: null },
];

export type Path = readonly string[];

/** A path segment that descends into a JSON string. */
const INTO_JSON = '(JSON)';

function parseObject(value: unknown): unknown {
  try {
    return typeof value === 'string' && value.startsWith('{') ? JSON.parse(value) : undefined;
  } catch {
    return undefined;
  }
}

/** Lists the paths to a value and everything in it. Visits only the last item of an array. */
export function listPaths(value: unknown): Path[] {
  const parsed = parseObject(value);
  const fields = typeof value === 'object' && value !== null ? Object.entries(value) : [];
  const parts = parsed
    ? [[INTO_JSON, parsed] as const]
    : Array.isArray(value)
      ? fields.slice(-1)
      : fields;
  return [[], ...parts.flatMap(([key, part]) => listPaths(part).map((path) => [key, ...path]))];
}

export function replaceAt(value: unknown, [key, ...rest]: Path, wrong: unknown): unknown {
  if (key === undefined) return wrong;
  if (key === INTO_JSON) return JSON.stringify(replaceAt(parseObject(value), rest, wrong));
  const part = replaceAt((value as Record<string, unknown>)[key], rest, wrong);
  if (Array.isArray(value)) return value.with(Number(key), part ?? null);
  const { [key]: _, ...others } = value as Record<string, unknown>;
  return part === undefined ? others : { ...(value as object), [key]: part };
}
