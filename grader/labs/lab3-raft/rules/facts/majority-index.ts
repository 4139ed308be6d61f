import type { Index } from '../../../../../labs/lab3-raft/types.ts';

/**
 * Given each server's last index, returns the highest index that a majority has reached. For
 * example, [7, 5, 2] gives 5 for three servers. Returns 0 if `indexes` has too few values.
 */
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
