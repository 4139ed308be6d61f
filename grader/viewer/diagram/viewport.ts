import { findRowAt, rowTop, type RowHeights } from './layout.ts';

/** The visible part of a diagram, in pixels from its top. */
export type Viewport = { readonly top: number; readonly height: number };

/** The number of rows to keep between the selection and the edge of the viewport. */
const MARGIN_ROWS = 3;

/** Returns the visible rows, plus `spare` on each side so that a small scroll needs no redraw. */
export function findVisibleRows(
  { top, height }: Viewport,
  layout: RowHeights,
  rowCount: number,
  spare = 0,
): readonly [first: number, last: number] {
  const first = findRowAt(layout, top) - spare;
  const last = findRowAt(layout, top + height) + 1 + spare;
  return [Math.max(0, first), Math.min(rowCount - 1, last)];
}

/** The padding below the last row. */
export const BOTTOM = 16;

export const diagramHeight = (layout: RowHeights, rowCount: number): number =>
  rowTop(layout, rowCount) + BOTTOM;

/** Returns the scroll position that brings `row` into view with the least movement. */
export function revealRow(
  { top, height }: Viewport,
  layout: RowHeights,
  rowCount: number,
  row: number,
): number {
  const margin = Math.min(MARGIN_ROWS * layout.rowHeight, height / 4);
  const highest = rowTop(layout, row + 1) + margin - height;
  const lowest = rowTop(layout, row) - margin;
  const wanted = Math.min(Math.max(top, highest), lowest);
  return Math.max(0, Math.min(wanted, diagramHeight(layout, rowCount) - height));
}
