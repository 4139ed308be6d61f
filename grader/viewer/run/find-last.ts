/**
 * Binary-searches a sorted array for the last index whose key is at most `limit`, or returns -1.
 */
export function findLastUpTo<T>(
  items: readonly T[],
  limit: number,
  numberOf: (item: T) => number,
): number {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    const item = items[middle];
    if (item !== undefined && numberOf(item) <= limit) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}
