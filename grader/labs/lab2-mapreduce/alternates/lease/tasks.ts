import type { Job, Key, Pair, Value } from '../../../../../labs/lab2-mapreduce/types.ts';

/** Sorts the pairs first, so that equal keys are adjacent. */
export function groupByKey(
  pairs: readonly Pair[],
): readonly (readonly [key: Key, values: readonly Value[]])[] {
  const groups: [Key, Value[]][] = [];
  for (const [key, value] of pairs.toSorted(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0))) {
    const last = groups.at(-1);
    if (last?.[0] === key) last[1].push(value);
    else groups.push([key, [value]]);
  }
  return groups;
}

export const partitionPairs = (
  pairs: readonly Pair[],
  job: Pick<Job, 'reducers' | 'partition'>,
): readonly (readonly Pair[])[] =>
  Array.from({ length: job.reducers }, (_, partition) =>
    pairs.filter(([key]) => job.partition(key) === partition),
  );
