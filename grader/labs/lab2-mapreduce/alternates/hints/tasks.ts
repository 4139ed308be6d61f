/** Part A. Partitions and groups the pairs between `map` and `reduce`. */
import type { Job, Key, Pair, Value } from '../../../../../labs/lab2-mapreduce/types.ts';

/** A1. Splits a map task's output into one list per reduce task: list i is for reduce task i. */
export function partitionPairs(
  pairs: readonly Pair[],
  job: Pick<Job, 'reducers' | 'partition'>,
): readonly (readonly Pair[])[] {
  const lists: Pair[][] = Array.from({ length: job.reducers }, () => []);
  for (const [key, value] of pairs) lists[job.partition(key)]?.push([key, value]);
  return lists;
}

/** A2. Groups the values by key, and sorts the groups by comparing their keys with `<`. */
export function groupByKey(
  pairs: readonly Pair[],
): readonly (readonly [key: Key, values: readonly Value[]])[] {
  const groups = new Map<Key, Value[]>();
  for (const [key, value] of pairs) {
    const values = groups.get(key) ?? [];
    values.push(value);
    groups.set(key, values);
  }
  // The keys of a Map are distinct, so there are no ties.
  return [...groups].toSorted(([a], [b]) => (a < b ? -1 : 1));
}
