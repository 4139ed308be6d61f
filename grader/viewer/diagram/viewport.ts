/** The visible part of a diagram, in pixels from its top. */
export type Viewport = { readonly top: number; readonly height: number };

/** The number of rows to keep between the selection and the edge of the viewport. */
const MARGIN_ROWS = 3;

/** Returns the visible rows, plus `spare` on each side so that a small scroll needs no redraw. */
export function findVisibleRows(
  { top, height }: Viewport,
  rowHeight: number,
  rowCount: number,
  spare = 0,
): readonly [first: number, last: number] {
  const first = Math.floor(top / rowHeight) - spare;
  const last = Math.ceil((top + height) / rowHeight) + spare;
  return [Math.max(0, first), Math.min(rowCount - 1, last)];
}

/** The padding below the last row. */
export const BOTTOM = 16;

export const diagramHeight = (rowHeight: number, rowCount: number): number =>
  rowHeight * rowCount + BOTTOM;

/** Returns the scroll position that brings `row` into view with the least movement. */
export function revealRow(
  { top, height }: Viewport,
  rowHeight: number,
  rowCount: number,
  row: number,
): number {
  const margin = Math.min(MARGIN_ROWS * rowHeight, height / 4);
  const [highest, lowest] = [(row + 1) * rowHeight + margin - height, row * rowHeight - margin];
  const wanted = Math.min(Math.max(top, highest), lowest);
  return Math.max(0, Math.min(wanted, diagramHeight(rowHeight, rowCount) - height));
}
