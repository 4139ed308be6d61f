type Harden = <T>(value: T) => T;

/**
 * The recursion limit, which also stops cycles. It's enough for a node's API object (`Env`), which
 * has two levels.
 */
const MAX_DEPTH = 3;

/**
 * Whether a shallow freeze is enough for a function. That's the case if its only properties are
 * `length` and `name`, and both are primitives.
 */
const isBare = (value: { name: unknown; length: unknown }, keys: readonly unknown[]): boolean =>
  keys.length === 2 &&
  keys[0] === 'length' &&
  keys[1] === 'name' &&
  typeof value.length === 'number' &&
  typeof value.name === 'string';

/**
 * Returns a faster equivalent of the sandbox's `harden` (deep freeze) for the fresh objects
 * that each node gets when it starts. `harden` tracks every object in a WeakSet, which pays off
 * only for shared ones. Anything but plain objects and arrow functions falls back to `harden`.
 */
export function createFreshHardener(harden: Harden): Harden {
  harden([Object.prototype, Function.prototype]);
  function freeze(value: unknown, depth: number): void {
    if (typeof value !== 'function' && (typeof value !== 'object' || value === null)) return;
    const prototype: unknown = Object.getPrototypeOf(value);
    const isPlain = prototype === Object.prototype || prototype === Function.prototype;
    if (!isPlain || depth > MAX_DEPTH) return void harden(value);
    Object.freeze(value);
    const keys = Reflect.ownKeys(value);
    if (typeof value === 'function') return isBare(value, keys) ? undefined : void harden(value);
    for (const key of keys) {
      const property = Object.getOwnPropertyDescriptor(value, key);
      if (!property || !('value' in property)) return void harden(value);
      freeze(property.value, depth + 1);
    }
  }
  return (value) => (freeze(value, 0), value);
}
