/** Replaces the text from offset `at` to `end` with `text`. Without `end`, it only inserts. */
export type TextEdit = { readonly at: number; readonly end?: number; readonly text: string };

/** Applies non-overlapping edits. Edits at the same offset are applied in the order given. */
export function applyEdits(text: string, edits: readonly TextEdit[]): string {
  const pieces: string[] = [];
  let copied = 0;
  for (const { at, end = at, text: inserted } of edits.toSorted((a, b) => a.at - b.at)) {
    if (at < copied) throw new Error('two edits overlap');
    pieces.push(text.slice(copied, at), inserted);
    copied = end;
  }
  return pieces.join('') + text.slice(copied);
}
