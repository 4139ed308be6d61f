/** Tests whether a subset still fails. Costs one run. Returns false once the budget is spent. */
export type StillFails<T> = (kept: readonly T[]) => Promise<boolean>;

export function exclude<T>(items: readonly T[], removed: readonly T[]): T[] {
  const excluded = new Set(removed);
  return items.filter((item) => !excluded.has(item));
}

function splitIntoParts<T>(items: readonly T[], count: number): T[][] {
  const size = Math.ceil(items.length / count);
  const parts: T[][] = [];
  for (let i = 0; i < items.length; i += size) parts.push(items.slice(i, i + size));
  return parts;
}

/**
 * Delta debugging: returns a failing subset from which no single item can be removed. Tries the
 * empty set first, which often fails, then removes halves, quarters and so on. This is "reduce to
 * complement" in Zeller & Hildebrandt 2002, "Simplifying and Isolating Failure-Inducing Input".
 */
export async function ddmin<T>(items: readonly T[], fails: StillFails<T>): Promise<readonly T[]> {
  if (items.length === 0 || (await fails([]))) return [];
  let kept = items;
  let partCount = 2;
  while (kept.length > 1) {
    const smaller = await removeOnePart(kept, splitIntoParts(kept, partCount), fails);
    if (smaller) {
      kept = smaller;
      partCount = Math.max(partCount - 1, 2);
    } else if (partCount >= kept.length) return kept;
    else partCount = Math.min(kept.length, 2 * partCount);
  }
  return kept;
}

/** Removes the first part whose removal preserves the failure, and returns the remaining items. */
async function removeOnePart<T>(
  kept: readonly T[],
  parts: readonly (readonly T[])[],
  fails: StillFails<T>,
): Promise<readonly T[] | undefined> {
  for (const part of parts) {
    const rest = exclude(kept, part);
    if (rest.length > 0 && (await fails(rest))) return rest;
  }
  return undefined;
}
