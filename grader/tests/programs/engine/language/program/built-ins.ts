import { deepEqual } from 'node:assert/strict';

/** Asserts that each pair is equal, and returns the actual values. */
function check(pairs: readonly (readonly [found: unknown, expected: unknown])[]): unknown[] {
  for (const [found, expected] of pairs) deepEqual(found, expected);
  return pairs.map(([found]) => found);
}

const getParity = (n: number): string => (n % 2 === 0 ? 'even' : 'odd');
const countToThree = () => [1, 2, 3].values();

/** Exercises the ES2024 and ES2025 built-ins. */
export function useBuiltIns(): unknown[] {
  const [ab, bc] = [new Set('ab'), new Set('bc')];
  const view = new DataView(new ArrayBuffer(2));
  view.setFloat16(0, 1.337);
  const buffer = new ArrayBuffer(4);
  const doubled = countToThree().flatMap((n) => [n, n]);
  const sets = [ab.union(bc), ab.intersection(bc), ab.difference(bc), ab.symmetricDifference(bc)];
  deepEqual([new Date(0) instanceof Date, {} instanceof Date], [true, false]);
  const large = Iterator.from([1, 2, 3]).filter((n) => n > 1);
  return check([
    [new Map([[1, 2]]).values().some((n) => n > 1), true],
    [countToThree().every((n) => n < 3), false],
    [countToThree().find((n) => n > 1), 2],
    [countToThree().reduce((a, b) => a + b), 6],
    [doubled.drop(1).take(3).toArray().join(), '1,2,2'],
    [large.map(getParity).toArray().join(), 'even,odd'],
    [Object.groupBy([1, 2, 3], getParity).odd?.join(), '1,3'],
    [Map.groupBy([1, 2, 3], getParity).get('even'), [2]],
    [sets.map((set) => [...set].join('')).join(), 'abc,b,a,ac'],
    [[ab.isSubsetOf(bc), ab.isSupersetOf(ab), ab.isDisjointFrom(bc)].join(), 'false,true,false'],
    [RegExp.escape('1.5+'), '\\x31\\.5\\+'],
    ['a\uD800'.toWellFormed(), 'a\uFFFD'],
    [[buffer.transfer(8).byteLength, buffer.detached].join(), '8,true'],
    [[Math.f16round(1.337), view.getFloat16(0)].join(), '1.3369140625,1.3369140625'],
    [[...Float16Array.of(1.337), ...Float64Array.of(0.1)].join(), '1.3369140625,0.1'],
  ]);
}

export function useNewerBuiltIns(): unknown[] {
  const raw = JSON.rawJSON('9007199254740993');
  const zipped: Iterable<[number, string]> = Iterator.zip([[1], ['a']]);
  const padded: Iterable<number[]> = Iterator.zip([[1, 2], [3]], {
    mode: 'longest',
    padding: [0, 0],
  });
  // @ts-expect-error -- without padding, an item may be undefined
  const ragged: Iterable<number[]> = Iterator.zip(new Set([[1], []]), { mode: 'longest' });
  const keyed: Iterable<{ term: number }> = Iterator.zipKeyed({ term: [1] });
  deepEqual([...zipped, ...padded, ...ragged].join(' '), '1,a 1,3 2,0 1,');
  deepEqual([...keyed][0]?.term, 1);
  return check([
    [new Map().getOrInsert('a', 1), 1],
    [new WeakMap().getOrInsertComputed({}, () => 2), 2],
    [Error.isError(new TypeError('a')), true],
    [Uint8Array.fromHex('cafe').toBase64(), 'yv4='],
    [Iterator.concat([1], [2]).toArray().join(), '1,2'],
    [[...Iterator.zip([[1], [2]])].join(), '1,2'],
    [Math.sumPrecise([1e20, 0.1, -1e20]), 0.1],
    [JSON.stringify({ raw, rawJSON: 1 }), '{"raw":9007199254740993,"rawJSON":1}'],
    [JSON.parse('1.0', (_key, _value, { source }) => source), '1.0'],
  ]);
}

/** Stubs that are newer than the digest that the test expects. */
const NEWER_STUBS = ['DisposableStack', 'AsyncDisposableStack'];

/** Lists every global and its methods. The list must be the same on every Node version. */
export function listNames(): string[] {
  const listKeys = (owner: unknown): string[] =>
    Object(owner) === owner ? Object.getOwnPropertyNames(owner) : [];
  return Object.entries(Object.getOwnPropertyDescriptors(globalThis))
    .filter(([name]) => !NEWER_STUBS.includes(name))
    .flatMap(([name, { value }]) => [
      name,
      ...[...listKeys(value), ...listKeys(value?.prototype)].map((key) => `${name}.${key}`),
    ])
    .toSorted();
}
