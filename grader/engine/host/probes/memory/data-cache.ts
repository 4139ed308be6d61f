/**
 * Recognizes data that hasn't changed since it was copied. Most of a node's memory is such data,
 * like a log's entries, and checking it is many times faster than copying it again.
 */
import { MAX_ITEMS } from '../../../protocol/memory.ts';
import { readField } from './read-contents.ts';

/** A value that has been copied into a `ValueTable`. */
export type Stored = {
  readonly id: number;
  /** How many values it consists of, and how many levels. */
  readonly size: number;
  readonly height: number;
  /** Whether it leads only to functions or to the course's objects, and so isn't worth showing. */
  readonly isCode: boolean;
  /**
   * Whether the value would give the same copy now. Missing if only a new copy can tell, as for an
   * object with hidden variables.
   */
  readonly isCurrent?: (() => boolean) | undefined;
};

export const ALWAYS = (): boolean => true;

const PLAIN_TYPES: ReadonlySet<unknown> = new Set([
  null,
  ...[Object, Array, Map, Set].map(({ prototype }) => prototype),
]);

/** Whether `listItems` can read the object without running any of the program's code. */
function isPlain(source: object): boolean {
  if (typeof source === 'function') return Object.keys(source).length === 0;
  if (!PLAIN_TYPES.has(Object.getPrototypeOf(source))) return false;
  if (source instanceof Map || source instanceof Set) return Reflect.ownKeys(source).length === 0;
  const isData = (key: PropertyKey): boolean =>
    typeof key !== 'symbol' && !Object.getOwnPropertyDescriptor(source, key)?.get;
  if (!Array.isArray(source)) return Reflect.ownKeys(source).every(isData);
  for (let i = Math.max(0, source.length - MAX_ITEMS); i < source.length; i++)
    if (!isData(i)) return false;
  return readField(source, 'constructor') === undefined;
}

/** Lists everything that one level of a copy depends on. */
function listItems(source: object): unknown[] {
  if (Array.isArray(source)) {
    const items = Array.prototype.slice.call(source, -MAX_ITEMS);
    items.push(source.length);
    return items;
  }
  if (source instanceof Map) return [...source.keys(), ...source.values()];
  if (source instanceof Set) return [...source];
  const items: unknown[] = [];
  for (const key in source) items.push(key, source[key as keyof object]);
  return items;
}

function hasItems(source: object, expected: readonly unknown[]): boolean {
  const items = listItems(source);
  if (items.length !== expected.length) return false;
  for (let i = 0; i < items.length; i++) if (!Object.is(items[i], expected[i])) return false;
  return true;
}

/** Creates the `isCurrent` of an object, given the copies of all of its children. */
export function createChangeTest(source: object, children: readonly Stored[]): Stored['isCurrent'] {
  const tests: (() => boolean)[] = [];
  for (const { isCurrent } of children) {
    if (!isCurrent) return undefined;
    if (isCurrent !== ALWAYS) tests.push(isCurrent);
  }
  if (!isPlain(source)) return undefined;

  // Messages and the values on disk are frozen. Freezing doesn't protect a map's entries.
  // A function that has no fields by now is taken to be only code.
  const isFixed = Object.isFrozen(source) && !(source instanceof Map || source instanceof Set);
  if ((isFixed || typeof source === 'function') && tests.length === 0) return ALWAYS;
  const items = listItems(source);
  return () => hasItems(source, items) && tests.every((test) => test());
}
