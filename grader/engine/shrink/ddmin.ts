/** Tests whether a subset still fails. Costs one run. Returns false once the budget is spent. */
export type StillFails<T> = (left: readonly T[]) => Promise<boolean>;

export function exclude<T>(items: readonly T[], taken: readonly T[]): T[] {
  const gone = new Set(taken);
  return items.filter((item) => !gone.has(item));
}

function splitIntoParts<T>(items: readonly T[], count: number): T[][] {
  const size = Math.ceil(items.length / count);
  const found: T[][] = [];
  for (let i = 0; i < items.length; i += size) found.push(items.slice(i, i + size));
  return found;
}

/**
 * Delta debugging: returns a failing subset from which no single item can be removed. Tries the
 * empty set first, which often fails, then removes halves, quarters and so on. This is "reduce to
 * complement" in Zeller & Hildebrandt 2002, "Simplifying and Isolating Failure-Inducing Input".
 */
export async function ddmin<T>(items: readonly T[], fails: StillFails<T>): Promise<readonly T[]> {
  if (items.length === 0 || (await fails([]))) return [];
  let left = items;
  let count = 2;
  while (left.length > 1) {
    const smaller = await removeOnePart(left, splitIntoParts(left, count), fails);
    if (smaller) {
      left = smaller;
      count = Math.max(count - 1, 2);
    } else if (count >= left.length) return left;
    else count = Math.min(left.length, 2 * count);
  }
  return left;
}

/** Removes the first part whose removal preserves the failure, and returns the remaining items. */
async function removeOnePart<T>(
  left: readonly T[],
  among: readonly (readonly T[])[],
  fails: StillFails<T>,
): Promise<readonly T[] | undefined> {
  for (const part of among) {
    const rest = exclude(left, part);
    if (rest.length > 0 && (await fails(rest))) return rest;
  }
  return undefined;
}
