/** Part A. Partitions and groups the pairs between `map` and `reduce`. */
import { todo } from '#harness';
import type { Job, Key, Pair, Value } from './types.ts';

/** A1. Splits a map task's output into one list per reduce task: list i is for reduce task i. */
export function partitionPairs(
  pairs: readonly Pair[],
  job: Pick<Job, 'reducers' | 'partition'>,
): readonly (readonly Pair[])[] {
  return todo('A1');
}

/** A2. Groups the values by key, and sorts the groups by comparing their keys with `<`. */
export function groupByKey(
  pairs: readonly Pair[],
): readonly (readonly [key: Key, values: readonly Value[]])[] {
  // TODO A2: this works only if each key occurs once and the keys are already sorted.
  return pairs.map(([key, value]) => [key, [value]]);
}
