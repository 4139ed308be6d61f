/** Deep equality with the semantics of Node's `deepStrictEqual` and `deepEqual`. */

type Entry = readonly [key: unknown, value: unknown];

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;
const readTag = (value: object): string => Object.prototype.toString.call(value);

export const isLooselyEqual = (a: unknown, b: unknown): boolean =>
  // oxlint-disable-next-line eqeqeq -- this is what `assert.equal` means
  a == b || Object.is(a, b);

/** Returns the internal state that an object's enumerable properties don't show. */
function readInternalState(value: object): readonly unknown[] {
  if (Array.isArray(value)) return [value.length];
  if (value instanceof RegExp) return [value.source, value.flags, value.lastIndex];
  if (value instanceof Error)
    return [value.name, value.message, value.cause, (value as AggregateError).errors];
  if (value instanceof ArrayBuffer) return [new Uint8Array(value)];
  if (value instanceof DataView)
    return [new Uint8Array(value.buffer, value.byteOffset, value.byteLength)];
  const isBoxed = [Date, Number, String, Boolean, BigInt].some((kind) => value instanceof kind);
  return isBoxed ? [value.valueOf()] : [];
}

class Comparison {
  readonly #isStrict: boolean;
  /** The pairs currently being compared, for detecting cycles. */
  readonly #inProgress: (readonly [object, object])[] = [];

  constructor(isStrict: boolean) {
    this.#isStrict = isStrict;
  }

  isEqual(a: unknown, b: unknown): boolean {
    if (Object.is(a, b)) return true;
    if (!isObject(a) && !isObject(b)) return !this.#isStrict && isLooselyEqual(a, b);
    if (!isObject(a) || !isObject(b) || readTag(a) !== readTag(b)) return false;
    if (this.#isStrict && Object.getPrototypeOf(a) !== Object.getPrototypeOf(b)) return false;
    if (this.#inProgress.some(([x, y]) => x === a && y === b)) return true;
    this.#inProgress.push([a, b]);
    const isSame = this.#hasSameContent(a, b) && this.#hasSameFields(a, b);
    this.#inProgress.pop();
    return isSame;
  }

  #hasSameContent(a: object, b: object): boolean {
    if (a instanceof Map && b instanceof Map) return this.#hasSameEntries(a, b);
    if (a instanceof Set && b instanceof Set)
      return this.#hasSameEntries(new Map(a.entries()), new Map(b.entries()));
    const stateOfB = readInternalState(b);
    return readInternalState(a).every((item, i) => this.isEqual(item, stateOfB[i]));
  }

  /**
   * Compares two maps. Keys that are objects can be deeply equal without being identical, so
   * entries that a lookup misses are matched by linear search.
   */
  #hasSameEntries(a: ReadonlyMap<unknown, unknown>, b: ReadonlyMap<unknown, unknown>): boolean {
    if (a.size !== b.size) return false;
    const remaining = new Map(b);
    const unmatched: Entry[] = [];
    for (const [key, value] of a)
      if (remaining.has(key) && this.isEqual(value, remaining.get(key))) remaining.delete(key);
      else unmatched.push([key, value]);
    return unmatched.every((entry) => {
      const match = [...remaining].find((other) => this.isEqual(entry, other));
      return match !== undefined && remaining.delete(match[0]);
    });
  }

  #hasSameFields(a: object, b: object): boolean {
    const has = (value: object, key: PropertyKey): boolean =>
      Object.prototype.propertyIsEnumerable.call(value, key);
    const listKeys = (value: object): PropertyKey[] =>
      this.#isStrict ? Reflect.ownKeys(value).filter((key) => has(value, key)) : Object.keys(value);
    const keys = listKeys(a);
    return (
      keys.length === listKeys(b).length &&
      keys.every((key) => has(b, key) && this.isEqual(Reflect.get(a, key), Reflect.get(b, key)))
    );
  }
}

export const isDeepStrictEqual = (a: unknown, b: unknown): boolean =>
  new Comparison(true).isEqual(a, b);
export const isDeepEqual = (a: unknown, b: unknown): boolean => new Comparison(false).isEqual(a, b);
