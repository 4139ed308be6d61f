import type { NodeId } from '../env.ts';
import { CanvasLine, type Glyphs, type TextStyle } from './canvas.ts';
import type { TimelineLabels } from './describe.ts';
import type { LaneState, TimelineEvent } from './history.ts';
import { isGap, type TimelineEntry, type Gap, type SelectedTrace } from './select.ts';
import { clipText, formatDuration, makePrintable, textWidth, wrapText } from './text.ts';

/** A diagram's drawing options and x positions, which are measured in terminal columns. */
export type DiagramLayout = {
  readonly width: number;
  readonly glyphs: Glyphs;
  readonly unicode: boolean;
  readonly labels: TimelineLabels;
  /** The x position at which the nodes' area begins, to the right of the timestamps. */
  readonly left: number;
  readonly decimals: number;
  /** The x position of each node's *lane*, its vertical line. */
  readonly lanes: ReadonlyMap<NodeId, number>;
  /** The x position at which the nodes' area ends, to the left of the fault bars. */
  readonly right: number;
  /** The number of columns for fault bars. Fault labels are drawn to their right. */
  readonly faultColumns: number;
};

/** How many lines a label may wrap to, given the available width. */
const maxLines = (room: number): number => (room < 16 ? 4 : room < 26 ? 3 : 2);

/** The smallest distance between lanes that leaves room for readable labels. */
const MIN_COLUMN_WIDTH = 11;

/** The fewest decimal places, up to three, that show all timestamps exactly. */
export function countDecimals(entries: readonly TimelineEntry[]): number {
  const times = entries.flatMap((entry) => (isGap(entry) ? [] : [entry.event.at]));
  return (
    [0, 1, 2].find((n) => times.every((at) => Math.abs(at - Number(at.toFixed(n))) < 1e-6)) ?? 3
  );
}

/** Like `Math.max`, but works on arrays with millions of items. */
const findLargest = (values: readonly number[], minimum = 0): number =>
  values.reduce((largest, value) => Math.max(largest, value), minimum);

export function timeWidth(entries: readonly TimelineEntry[], decimals: number): number {
  const widths = entries.map((entry) =>
    isGap(entry) ? 0 : entry.event.at.toFixed(decimals).length,
  );
  return findLargest(widths, 5);
}

/** Spaces the nodes' lanes evenly. Returns undefined if they would be too close together. */
export function createLayout(
  { entries, nodes }: SelectedTrace,
  options: Pick<DiagramLayout, 'width' | 'glyphs' | 'unicode' | 'labels'>,
): DiagramLayout | undefined {
  const { width } = options;
  const decimals = countDecimals(entries);
  const left = 2 + timeWidth(entries, decimals) + 2;
  const faults = entries.flatMap((entry) => (isGap(entry) ? [] : entry.activeFaults));
  const faultColumns = findLargest(faults.map((fault) => fault.column + 1));
  const longestLabel = findLargest(faults.map((fault) => textWidth(fault.text)));
  const faultWidth =
    faultColumns === 0
      ? 0
      : faultColumns + 1 + Math.min(longestLabel, Math.max(10, Math.floor(width / 8)));
  const right = width - faultWidth - (faultColumns === 0 ? 0 : 1);
  const laneWidth = Math.floor((right - left) / Math.max(1, nodes.length));
  if (laneWidth < MIN_COLUMN_WIDTH) return undefined;
  const lanes = new Map(nodes.map((node, i) => [node, left + i * laneWidth]));
  return { ...options, left, decimals, lanes, right, faultColumns };
}

/** Draws the column headings, preceded by a list of any hidden nodes. */
export function headerLines(layout: DiagramLayout, { hiddenNodes }: SelectedTrace): CanvasLine[] {
  const { glyphs, unicode } = layout;
  const fit = (text: string, room: number) =>
    clipText(makePrintable(text, unicode), room, glyphs.ellipsis);
  const line = new CanvasLine(layout.width);
  line.draw(layout.left - 4, 'ms', 'dim');
  for (const [node, x] of layout.lanes) line.draw(x, fit(node, MIN_COLUMN_WIDTH - 1), 'bold');
  if (layout.faultColumns > 0) line.draw(layout.right + 1, 'faults', 'yellow');
  if (hiddenNodes.length === 0) return [line];
  const hiddenLine = new CanvasLine(layout.width);
  const label = fit(`not shown: ${hiddenNodes.join(', ')}`, layout.width - layout.left);
  hiddenLine.draw(layout.left, label, 'dim');
  return [hiddenLine, line];
}

/** Draws the background of a line: its timestamp, the nodes' lines and the fault bars. */
function drawLanesAndFaults(
  layout: DiagramLayout,
  item: TimelineEvent,
  isFirstLine: boolean,
): CanvasLine {
  const { glyphs } = layout;
  const { event } = item;
  const line = new CanvasLine(layout.width);
  if (isFirstLine) {
    const time = event.at.toFixed(layout.decimals);
    line.draw(layout.left - 2 - time.length, time, 'dim');
    if (item.isProof) line.draw(0, '!', 'red');
  }
  for (const [node, x] of layout.lanes)
    line.draw(x, laneGlyph(item.lanes.get(node), glyphs), 'dim');
  for (const { id, column } of item.activeFaults) {
    const hasEnded = event.type === 'fault' && event.phase === 'end' && event.id === id;
    if (isFirstLine || !hasEnded) line.draw(layout.right + 1 + column, glyphs.fault, 'yellow');
  }
  return line;
}

function laneGlyph(state: LaneState | undefined, glyphs: Glyphs): string {
  return state === undefined || state === 'down' ? ' ' : glyphs[state];
}

/** The row for one event, which grows to as many lines as its labels need. */
export class DiagramRow {
  readonly lines: CanvasLine[] = [];
  readonly #layout: DiagramLayout;
  readonly #item: TimelineEvent;

  constructor(layout: DiagramLayout, item: TimelineEvent) {
    this.#layout = layout;
    this.#item = item;
    this.line(0);
  }

  line(i: number): CanvasLine {
    while (this.lines.length <= i) {
      this.lines.push(drawLanesAndFaults(this.#layout, this.#item, this.lines.length === 0));
    }
    return this.lines[i] as CanvasLine;
  }

  draw(x: number, text: string, style: TextStyle = 'plain'): void {
    this.line(0).draw(x, text, style);
  }

  /** Writes text between positions `x` and `end`, wrapping to at most `maxLineCount` lines. */
  write(
    x: number,
    text: string,
    end: number,
    maxLineCount: number,
    style: TextStyle = 'plain',
  ): void {
    const { glyphs, unicode } = this.#layout;
    const room = Math.max(1, end - x);
    const lines = wrapText(makePrintable(text, unicode), room, maxLineCount, glyphs.ellipsis);
    for (const [i, part] of lines.entries()) this.line(i).draw(x, part, style);
  }

  /** Writes text in a node's column. It may extend into the columns to the right. */
  writeAtNode(node: NodeId, text: string, style: TextStyle = 'plain', indent = 2): void {
    const x = this.#layout.lanes.get(node);
    if (x === undefined) return;
    const { right } = this.#layout;
    this.write(x + indent, text, right, maxLines(right - x), style);
  }

  /** Draws the top or bottom of a fault's bar. */
  drawFaultEnd(column: number, glyph: string): void {
    this.draw(this.#layout.right + 1 + column, glyph, 'yellow');
  }

  writeFault(text: string): void {
    const { right, faultColumns, width } = this.#layout;
    this.write(right + 2 + faultColumns, text, width, 3, 'yellow');
  }
}

/** Draws text across all columns, for events that don't belong in one node's column. */
export function fullWidthLines(
  layout: DiagramLayout,
  item: TimelineEvent,
  mark: string,
  text: string,
  style: TextStyle,
  maxLineCount = 12,
): CanvasLine[] {
  const { left, width, glyphs, unicode } = layout;
  const x = left + textWidth(mark) + 1;
  const room = Math.max(1, width - x);
  const parts = wrapText(makePrintable(text, unicode), room, maxLineCount, glyphs.ellipsis);
  return parts.map((part, i) => {
    const line = new CanvasLine(width);
    if (i === 0) {
      const time = item.event.at.toFixed(layout.decimals);
      line.draw(left - 2 - time.length, time, 'dim');
      line.draw(left, mark, style);
    }
    line.draw(x, part, style);
    return line;
  });
}

/** Summarizes the events omitted in a gap, such as `312 events, 4.2 s`. */
export function formatGap({ eventCount, ms, isPartial }: Gap): string {
  if (isPartial) return `${formatDuration(ms)} left out`;
  if (eventCount === 0) return `${formatDuration(ms)} pass`;
  return `${eventCount} ${eventCount === 1 ? 'event' : 'events'}, ${formatDuration(ms)}`;
}

export function gapLine(layout: DiagramLayout, gap: Gap): CanvasLine {
  const line = new CanvasLine(layout.width);
  line.draw(layout.left - 3, layout.glyphs.gap, 'dim');
  line.draw(layout.left, formatGap(gap), 'dim');
  return line;
}
