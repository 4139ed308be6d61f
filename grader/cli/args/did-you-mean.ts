/** Counts the insertions, deletions, substitutions and adjacent swaps that turn `a` into `b`. */
export function editDistance(a: string, b: string): number {
  let [beforeLast, last] = [[] as number[], Array.from({ length: b.length + 1 }, (_, j) => j)];
  for (let i = 1; i <= a.length; i++) {
    const row = [i];
    for (let j = 1; j <= b.length; j++) {
      const change = a[i - 1] === b[j - 1] ? 0 : 1;
      const swapped = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1];
      row[j] = Math.min(
        (last[j] ?? 0) + 1,
        (row[j - 1] ?? 0) + 1,
        (last[j - 1] ?? 0) + change,
        swapped ? (beforeLast[j - 2] ?? 0) + 1 : Infinity,
      );
    }
    [beforeLast, last] = [last, row];
  }
  return last[b.length] ?? 0;
}

/**
 * Finds a known word that contains `word`, or differs in at most about a third of its characters.
 */
export function findNearest(word: string, known: readonly string[]): string | undefined {
  const ranked = known
    .map((one) => ({
      one,
      far: word.length > 3 && one.includes(word) ? 0.5 : editDistance(word.toLowerCase(), one),
    }))
    .toSorted((a, b) => a.far - b.far);
  const [first] = ranked;
  return first && first.far <= Math.max(1, word.length / 3) ? first.one : undefined;
}

/** Returns " Did you mean x?", or an empty string if there is no close match. */
export function didYouMean(word: string, known: readonly string[]): string {
  const near = findNearest(word, known);
  return near === undefined ? '' : ` Did you mean ${near}?`;
}
