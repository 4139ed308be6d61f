/** Given. The MapReduce applications. Each defines `map`, `reduce` and `partition`. */
import type { FileName, Key, Pair, Value } from './types.ts';

export type App = {
  map(input: FileName, text: string): readonly Pair[];
  reduce(key: Key, values: readonly Value[]): Value;
  /** Returns the index of the reduce task that handles `key`. */
  partition(key: Key, reducers: number): number;
};

const wordsOf = (text: string): readonly string[] =>
  text.toLowerCase().match(/[\p{L}\p{N}']+/gu) ?? [];

/** Hashes a string with 32-bit FNV-1a. The result is the same on every machine. */
export function hash(text: string): number {
  let result = 0x811c9dc5;
  for (let i = 0; i < text.length; i++)
    result = Math.imul(result ^ text.charCodeAt(i), 0x01000193) >>> 0;
  return result;
}

const partitionByHash = (key: Key, reducers: number): number => hash(key) % reducers;

const sum = (_key: Key, values: readonly Value[]): Value =>
  String(values.reduce((total, value) => total + Number(value), 0));

/** Counts the occurrences of each item. */
function countEach(items: readonly string[]): readonly Pair[] {
  const counts = new Map<string, number>();
  for (const item of items) counts.set(item, (counts.get(item) ?? 0) + 1);
  return [...counts].map(([item, count]) => [item, String(count)]);
}

/** Counts words. `map` adds up the counts within a file, so fewer pairs cross the network. */
const wordCount: App = {
  map: (_input, text) => countEach(wordsOf(text)),
  reduce: sum,
  partition: partitionByHash,
};

/** Lists the files that contain each word. */
const invertedIndex: App = {
  map: (input, text) => [...new Set(wordsOf(text))].map((word) => [word, input]),
  reduce: (_key, inputs) => inputs.toSorted().join(' '),
  partition: partitionByHash,
};

/** Finds the lines that contain `pattern`. Each key has the form `file:line`. */
export const createGrep = (pattern: string): App => ({
  map: (input, text) =>
    text
      .split('\n')
      .flatMap((line, i): Pair[] => (line.includes(pattern) ? [[`${input}:${i + 1}`, line]] : [])),
  reduce: (_key, lines) => lines.join(' '),
  partition: partitionByHash,
});

const LETTERS = 'abcdefghijklmnopqrstuvwxyz';

/**
 * Sorts the lines and counts the occurrences of each. Every reduce task gets a range of the
 * alphabet, so all keys in `out-0` come before those in `out-1`.
 */
const sort: App = {
  map: (_input, text) => countEach(text.split('\n').filter((line) => line !== '')),
  reduce: sum,
  partition(key, reducers) {
    let partition = 0;
    for (let next = 1; next < reducers; next++)
      if (key >= LETTERS.charAt(Math.floor((next * LETTERS.length) / reducers))) partition = next;
    return partition;
  },
};

export const apps = { wordCount, invertedIndex, grep: createGrep('the'), sort } as const;
export type AppName = keyof typeof apps;
