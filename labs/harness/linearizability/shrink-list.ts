/**
 * Removes as many items as possible while `passes` stays true, in chunks of halving size (delta
 * debugging, after Zeller & Hildebrandt 2002). It works from the end, so early items tend to stay.
 * @param isOutOfTime stops the shrinking early
 */
export function shrinkList<T>(
  items: readonly T[],
  passes: (rest: readonly T[]) => boolean,
  isOutOfTime = (): boolean => false,
): readonly T[] {
  let kept = items;
  let size = items.length;
  while (size > 0) {
    for (let end = kept.length; end > 0; end -= size) {
      if (isOutOfTime()) return kept;
      const rest = [...kept.slice(0, Math.max(0, end - size)), ...kept.slice(end)];
      if (passes(rest)) kept = rest;
    }
    size = size === 1 ? 0 : Math.ceil(Math.min(size, kept.length) / 2);
  }
  return kept;
}
