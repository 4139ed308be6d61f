import { applyEdits as applyInOrder } from '../../util/apply-edits.ts';

/** Replaces the range from `start` to `end` with `text`. An empty range is an insertion. */
export type Edit = {
  readonly start: number;
  readonly end: number;
  readonly text: string;
  /** Orders insertions at the same position, lowest first. */
  readonly order?: number;
};

/** The edits must not overlap. */
export function applyEdits(text: string, edits: readonly Edit[]): string {
  const sorted = edits.toSorted(
    (a, b) => a.start - b.start || a.end - b.end || (a.order ?? 0) - (b.order ?? 0),
  );
  return applyInOrder(
    text,
    sorted.map(({ start, ...edit }) => ({ at: start, ...edit })),
  );
}
