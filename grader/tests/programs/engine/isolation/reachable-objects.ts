/** Walks an object graph, and finds the mutable objects in it. */

import { resultOrError } from './result-or-error.ts';

/**
 * Yields each value that an object references, with its path. Calls getters, as a program could.
 */
function* reachableFrom(thing: object): Generator<readonly [way: string, value: unknown]> {
  yield ['.__proto__', Object.getPrototypeOf(thing)];
  for (const key of Reflect.ownKeys(thing)) {
    const { value, get, set } = Object.getOwnPropertyDescriptor(thing, key) ?? {};
    const way = typeof key === 'symbol' ? `[${String(key)}]` : `.${key}`;
    yield [way, value];
    yield [`${way} (its getter)`, get];
    yield [`${way} (its setter)`, set];
    if (get) yield [way, resultOrError(() => get.call(thing) as unknown)];
  }
}

const succeeds = (work: () => unknown): boolean => {
  try {
    work();
    return true;
  } catch {
    return false;
  }
};

const sizeOf = (kind: { readonly prototype: object }): (() => unknown) =>
  Object.getOwnPropertyDescriptor(kind.prototype, 'byteLength')?.get as () => unknown;
const nextOf = (iterator: object): (() => unknown) =>
  (Object.getPrototypeOf(iterator) as Iterator<unknown>).next;

/**
 * Built-in types that stay mutable when frozen, with one method for each. The method throws if
 * called on any other type, so it works as a brand check.
 */
const MUTABLE_INTERNALS: Readonly<Record<string, (this: unknown, ...all: never[]) => unknown>> = {
  Map: Map.prototype.has,
  Set: Set.prototype.has,
  WeakMap: WeakMap.prototype.has,
  WeakSet: WeakSet.prototype.has,
  Date: Date.prototype.getTime,
  Promise: Promise.prototype.then,
  WeakRef: WeakRef.prototype.deref,
  ArrayBuffer: sizeOf(ArrayBuffer),
  SharedArrayBuffer: sizeOf(SharedArrayBuffer),
  DataView: sizeOf(DataView),
  generator: nextOf(Object.getPrototypeOf((function* () {})()) as object),
  'iterator of an array': nextOf([].values()),
  'iterator of a map': nextOf(new Map().values()),
  'iterator of a set': nextOf(new Set().values()),
  'iterator of a text': nextOf(''[Symbol.iterator]()),
  'iterator of matches': nextOf(''.matchAll(/a/g)),
};

/** Values to try on each setter. */
const SETTER_ARGUMENTS = [{ kept: true }, 17, 'kept', (): void => {}];

function keepsValue(thing: object, { get, set }: PropertyDescriptor, word: unknown): boolean {
  const kept = (): boolean => {
    set?.call(thing, word);
    return get?.call(thing) === word;
  };
  return resultOrError(kept) === true;
}

/**
 * Lists the ways in which an object can be mutated. A program could use a shared mutable object to
 * pass data between nodes or across a restart.
 */
export function describeMutability(thing: object): string[] {
  const found = Object.isExtensible(thing) ? ['takes new properties'] : [];
  for (const key of Reflect.ownKeys(thing)) {
    const field = Object.getOwnPropertyDescriptor(thing, key) ?? {};
    if (field.configurable || field.writable) found.push(`${String(key)} can be replaced`);
    if (SETTER_ARGUMENTS.some((word) => keepsValue(thing, field, word)))
      found.push(`${String(key)} keeps what is set`);
  }
  for (const [name, method] of Object.entries(MUTABLE_INTERNALS))
    if (succeeds(() => method.call(thing))) found.push(`is a ${name}`);
  return found;
}

const isObject = (value: unknown): value is object =>
  (typeof value === 'object' && value !== null) || typeof value === 'function';

type ReachedObject = { readonly reachedBy: string; readonly path: string; shared: boolean };

/**
 * Finds the objects that are reachable from more than one node, or both before and after a restart.
 */
export class ReachableObjects {
  readonly #reached = new Map<object, ReachedObject>();

  /** Records every object that is reachable from `roots`. `reachedBy` names the node instance. */
  add(reachedBy: string, roots: object): void {
    const queue: (readonly [way: string, thing: object])[] = [['', roots]];
    // Visit each object at most twice. The second visit marks it and its descendants as shared.
    for (let at = queue.pop(); at; at = queue.pop()) {
      const [path, thing] = at;
      const before = this.#reached.get(thing);
      if (before?.shared || before?.reachedBy === reachedBy) continue;
      if (before) before.shared = true;
      else this.#reached.set(thing, { reachedBy, path, shared: false });
      for (const [step, value] of reachableFrom(thing))
        if (isObject(value)) queue.push([path + step, value]);
    }
  }

  get shared(): ReadonlyMap<object, string> {
    const both = [...this.#reached].filter(([, { shared }]) => shared);
    return new Map(both.map(([thing, { path }]) => [thing, path]));
  }
}
