/** Part A. Partitions and groups the intermediate pairs between `map` and `reduce`. */
import type { Job, Key, Pair, Value } from '../../../../../labs/lab2-mapreduce/types.ts';

/** A2. Groups the values by key, and sorts the keys with `<`. */
export function groupByKey(
  pairs: readonly Pair[],
): readonly (readonly [key: Key, values: readonly Value[]])[] {
  const groups = new Map<Key, Value[]>();
  for (const [key, value] of pairs) {
    const values = groups.get(key);
    if (values) values.push(value);
    else groups.set(key, [value]);
  }
  return [...groups].toSorted(([a], [b]) => (a < b ? -1 : 1));
}

/** A1. Splits a map task's output so that element i is the input for reduce task i. */
export function partitionPairs(
  pairs: readonly Pair[],
  job: Pick<Job, 'reducers' | 'partition'>,
): readonly (readonly Pair[])[] {
  const parts = Array.from({ length: job.reducers }, (): Pair[] => []);
  for (const pair of pairs) parts[job.partition(pair[0])]?.push(pair);
  return parts;
}
