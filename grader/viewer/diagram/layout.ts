import type { NodeId } from '#harness';

/** A diagram's geometry, in pixels. From left to right: timestamps, node columns, labels. */
export type DiagramLayout = {
  readonly width: number;
  readonly rowHeight: number;
  /** If rows differ in height, the top of each row, and then the bottom of the last. */
  readonly tops?: readonly number[];
  readonly columns: ReadonlyMap<NodeId, number>;
  /** The distance between adjacent columns. */
  readonly gap: number;
  /** The x coordinates of a label's two parts: the node name and the description. */
  readonly actors: number;
  readonly words: number;
  /** Wraps labels to at most this many lines. By default, long labels are truncated. */
  readonly lines?: number;
};

/** An upper bound on the width of a label character, whichever monospace font is used. */
export const CHARACTER_WIDTH = 7.25;

/** The width of the timestamp column. */
export const TIME_WIDTH = 66;
/** The padding to the left and right of the node columns. */
const INDENT = 24;
const MIN_GAP = 22;
/** The minimum gap when there are many nodes. Names that don't fit are then set vertically. */
const MIN_CROWDED_GAP = 11;
const MAX_SPACIOUS_NODES = 8;
const MAX_GAP = 130;
/** The node columns' share of the width. It is smaller on phones, to leave room for labels. */
const COLUMN_SHARE = 0.45;
const NARROW_SHARE = 0.25;
const NARROW = 600;

/** @param minLabelChars reserves this many characters for labels, even if that exceeds `width` */
export function createLayout(
  nodes: readonly NodeId[],
  width: number,
  rowHeight: number,
  minLabelChars = 0,
): DiagramLayout {
  const first = TIME_WIDTH + INDENT;
  const spaces = Math.max(1, nodes.length - 1);
  const share = width < NARROW ? NARROW_SHARE : COLUMN_SHARE;
  const least = nodes.length > MAX_SPACIOUS_NODES ? MIN_CROWDED_GAP : MIN_GAP;
  const gap = Math.max(least, Math.min(MAX_GAP, ((width - first) * share) / spaces));
  const actors = first + Math.max(0, nodes.length - 1) * gap + INDENT;
  const longest = Math.max(0, ...nodes.map((node) => node.length));
  const words = actors + (longest + 2) * CHARACTER_WIDTH;
  return {
    width:
      minLabelChars > 0
        ? Math.max(width, Math.ceil(words + minLabelChars * CHARACTER_WIDTH))
        : width,
    rowHeight,
    columns: new Map(nodes.map((node, i) => [node, first + i * gap])),
    gap,
    actors,
    words,
  };
}

/** The smallest gap at which an arrow between adjacent columns is still easy to see. */
const PACKED_GAP = 40;

/**
 * Moves the columns closer together to make more room for labels.
 * @param wanted how many pixels to try to free. By default, narrow diagrams are packed as tightly
 * as possible, and wide diagrams are left unchanged.
 */
export function packLayout(
  layout: DiagramLayout,
  wanted = layout.width < NARROW ? Infinity : 0,
): DiagramLayout {
  const { columns, gap, actors, words } = layout;
  const saved = Math.min(gap - PACKED_GAP, wanted / Math.max(1, columns.size - 1));
  if (saved <= 0) return layout;
  const all = saved * (columns.size - 1);
  const packed = new Map([...columns].map(([node, x], i) => [node, x - i * saved]));
  return { ...layout, columns: packed, gap: gap - saved, actors: actors - all, words: words - all };
}

export type RowHeights = Pick<DiagramLayout, 'rowHeight' | 'tops'>;

/** The y coordinate of a row's top edge. */
export const rowTop = ({ rowHeight, tops }: RowHeights, row: number): number =>
  tops?.[row] ?? row * rowHeight;

export const measureRow = (layout: RowHeights, row: number): number =>
  rowTop(layout, row + 1) - rowTop(layout, row);

/** The y coordinate of a row's center. */
export const rowCenter = (layout: RowHeights, row: number): number =>
  rowTop(layout, row) + measureRow(layout, row) / 2;

/** Returns the row at a y coordinate. Outside the diagram, that row doesn't exist. */
export const findRowAt = ({ rowHeight, tops }: RowHeights, y: number): number =>
  tops ? tops.findLastIndex((top) => top <= y) : Math.floor(y / rowHeight);
