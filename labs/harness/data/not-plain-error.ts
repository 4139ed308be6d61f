const ONLY_PLAIN =
  'Only plain data can be sent or saved: null, booleans, finite numbers, strings, ' +
  'arrays and object literals.';

/** Abbreviates the long paths of deeply nested values. */
const shortenPath = (path: string): string =>
  path.length > 60 ? `${path.slice(0, 24)}…${path.slice(-12)}` : path;

/** Thrown for a value that isn't plain (JSON-like) data. `path` locates the offending field. */
export class NotPlainError extends TypeError {
  readonly path: string;
  readonly #what: string;
  readonly #advice: string;

  constructor(path: string, what: string, advice = ONLY_PLAIN) {
    super(`${shortenPath(path)} is ${what}. ${advice}`);
    this.name = 'NotPlainError';
    this.path = path;
    this.#what = what;
    this.#advice = advice;
  }

  /** Returns a copy of this error with the caller's stack trace. */
  withFreshStack(): NotPlainError {
    return new NotPlainError(this.path, this.#what, this.#advice);
  }
}

/** In the sandbox, the `constructor` of these classes is a getter, so `instanceof` is needed. */
const BUILT_IN = [
  Map,
  Set,
  WeakMap,
  WeakSet,
  Date,
  RegExp,
  Promise,
  Error,
  ArrayBuffer,
  Uint8Array,
];

/** Returns the name of an object's class without running any of the object's code. */
export function className(value: object): string {
  const builtIn = BUILT_IN.find((type) => value instanceof type);
  if (builtIn) return builtIn.name;
  const prototype: unknown = Object.getPrototypeOf(value);
  if (typeof prototype !== 'object' || prototype === null) return 'an unknown class';
  const descriptor = Object.getOwnPropertyDescriptor(prototype, 'constructor');
  const name: unknown =
    descriptor && typeof descriptor.value === 'function'
      ? Object.getOwnPropertyDescriptor(descriptor.value, 'name')?.value
      : undefined;
  return typeof name === 'string' && name !== '' ? name : 'a class';
}
