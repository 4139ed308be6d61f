import type { Index } from '../../../../../labs/lab3-raft/types.ts';

/** Returns the highest index on a majority of servers, or 0 if `indexes` has too few values. */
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
