/** What a value held at one moment. Collections have their size, and only their first items. */
export type Snapshot =
  | { readonly kind: 'primitive'; readonly value: unknown }
  | { readonly kind: 'function' | 'promise' | 'instance' | 'getter' }
  | {
      readonly kind: 'list' | 'set' | 'map' | 'object';
      readonly size: number;
      /** A map's items are its values, and `keys` has its keys. So does an object's. */
      readonly items: readonly Snapshot[];
      readonly keys: readonly Snapshot[];
    };

/** These limits are above what any report shows. */
const MAX_ITEMS = 7;
const MAX_DEPTH = 3;

export function takeSnapshot(value: unknown, depth = MAX_DEPTH): Snapshot {
  if (typeof value === 'function') return { kind: 'function' };
  if (typeof value !== 'object' || value === null) return { kind: 'primitive', value };
  if (value instanceof Promise) return { kind: 'promise' };

  const count = depth > 0 ? MAX_ITEMS : 0;
  const copyFirst = (items: Iterable<unknown>): Snapshot[] =>
    Iterator.from(items)
      .take(count)
      .map((item) => takeSnapshot(item, depth - 1))
      .toArray();
  if (Array.isArray(value))
    return { kind: 'list', size: value.length, items: copyFirst(value), keys: [] };
  if (value instanceof Set)
    return { kind: 'set', size: value.size, items: copyFirst(value), keys: [] };
  if (value instanceof Map) {
    const { size } = value;
    return { kind: 'map', size, items: copyFirst(value.values()), keys: copyFirst(value.keys()) };
  }

  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype !== null && prototype !== Object.prototype) return { kind: 'instance' };
  const keys = Object.keys(value);
  const items = keys.slice(0, count).map((key): Snapshot => {
    const field = Object.getOwnPropertyDescriptor(value, key);
    return field?.get ? { kind: 'getter' } : takeSnapshot(field?.value, depth - 1);
  });
  return { kind: 'object', size: keys.length, items, keys: copyFirst(keys) };
}
