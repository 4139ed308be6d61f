/** Exhaustive enumeration, for answers that say "all", "smallest" or "none". */

export const listSubsets = <T>(items: readonly T[]): T[][] =>
  Array.from({ length: 2 ** items.length }, (_, bits) =>
    items.filter((_item, i) => (bits >> i) & 1),
  );

/** Lists all interleavings of the lists, preserving the order within each list. */
export function listInterleavings<T>(lists: readonly (readonly T[])[]): T[][] {
  if (lists.every((list) => list.length === 0)) return [[]];
  return lists.flatMap((list, i) =>
    list.length === 0
      ? []
      : listInterleavings(lists.with(i, list.slice(1))).map((rest) => [list[0], ...rest]),
  );
}

export const listSequences = <T>(items: readonly T[], length: number): T[][] =>
  length === 0
    ? [[]]
    : listSequences(items, length - 1).flatMap((start) => items.map((item) => [...start, item]));
