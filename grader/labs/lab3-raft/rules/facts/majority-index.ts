import type { Index } from '../../../../../labs/lab3-raft/types.ts';

/** The highest index that a majority of the servers has; 0 if too few of them are listed. */
export function majorityIndexOf(indexes: readonly Index[], servers: number): Index {
  // This runs on every acknowledgment, and for so few values counting is faster than sorting.
  let highest = 0;
  for (const index of indexes) {
    if (index <= highest) continue;
    let copies = 0;
    for (const other of indexes) if (other >= index) copies++;
    if (copies > servers / 2) highest = index;
  }
  return highest;
}
