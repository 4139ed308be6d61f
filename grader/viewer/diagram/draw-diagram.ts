import type { NodeId } from '#harness';
import { selectChanges, type LaneChange } from '../run/lane-changes.ts';
import { findMarks, findNodeOf, isQuiet, type MomentRow } from '../run/rows.ts';
import { colorClass, markMoment, type Drawing, type Highlights } from './drawing.ts';
import { drawArrow, drawStoppedMessages } from './draw-messages.ts';
import { drawLandmarks, drawTime, drawLabel } from './draw-texts.ts';
import { measureRow, rowCenter, rowTop, type DiagramLayout } from './layout.ts';
import { chooseMark } from './marks.ts';
import { line, mark, shape, type Shape } from './shapes.ts';

/** Below this row height, only landmark rows are labeled. */
const MIN_TEXT_HEIGHT = 14;
const hasLabels = ({ layout }: Drawing): boolean => layout.rowHeight >= MIN_TEXT_HEIGHT;

/** Draws a node's lane: a vertical line whose style shows the node's state. */
function drawLane(
  { layout }: Drawing,
  node: NodeId,
  changes: readonly LaneChange[],
  [first, last]: readonly [number, number],
): Shape[] {
  const x = layout.columns.get(node);
  if (x === undefined) return [];
  const bottom = rowTop(layout, last + 1);
  return selectChanges(changes, first, last).map(({ row, state }, i, all) => {
    const next = all[i + 1];
    const top = row < first ? rowTop(layout, first) : rowCenter(layout, row);
    return line(`lane ${state}`, [x, top], [x, next ? rowCenter(layout, next.row) : bottom]);
  });
}

function drawMarks(drawing: Drawing, row: MomentRow, y: number): Shape[] {
  const { run, layout } = drawing;
  return findMarks(run.moments, row).flatMap((i) => {
    const event = run.moments[i]?.event;
    const x = event && layout.columns.get(findNodeOf(event) ?? '');
    if (!event || x === undefined) return [];
    const { path, style } = chooseMark(event);
    return [mark(style + colorClass(drawing, i), [x, y], path)];
  });
}

function drawRow(drawing: Drawing, place: number): Shape[] {
  const { run, layout } = drawing;
  const row = run.rows[place];
  if (!row) return [];
  const time = hasLabels(drawing) ? drawTime(drawing, row, place) : [];
  const y = rowCenter(layout, place);
  if (isQuiet(row))
    return row.differs === undefined
      ? time
      : [line('parting', [0, y], [layout.actors - 8, y]), ...time];
  const parts = [
    ...time,
    ...drawStoppedMessages(drawing, row, y),
    ...drawMarks(drawing, row, y),
    ...(hasLabels(drawing) ? drawLabel(drawing, row, place) : []),
  ];
  return [markMoment(drawing, row.main, shape('g', { class: 'row' }, ...parts))];
}

/** Keeps highlights visible at any zoom level. */
const MIN_HIGHLIGHT_HEIGHT = 3;

/** Draws the backgrounds of the selected row and the rows that prove the violation. */
export function drawHighlights(
  layout: DiagramLayout,
  { proofRows, selectedRow }: Highlights,
): Shape[] {
  const { width } = layout;
  const drawHighlight = (style: string, row: number): Shape => {
    const height = Math.max(measureRow(layout, row), MIN_HIGHLIGHT_HEIGHT);
    return shape('rect', { class: `back ${style}`, x: 0, y: rowTop(layout, row), width, height });
  };
  return [
    ...[...proofRows].map((row) => drawHighlight('proof', row)),
    drawHighlight('selected', selectedRow),
  ];
}

/** Draws rows `first` through `last`, inclusive. */
export function drawRows(drawing: Drawing, first: number, last: number): Shape[] {
  const { run } = drawing;
  const places = Array.from({ length: last - first + 1 }, (_, i) => first + i);
  return [
    ...[...run.laneChanges].flatMap(([node, changes]) =>
      drawLane(drawing, node, changes, [first, last]),
    ),
    ...run.arrows.findBetween(first, last).flatMap((arrow) => drawArrow(drawing, arrow)),
    ...places.flatMap((place) => drawRow(drawing, place)),
    ...(hasLabels(drawing) ? [] : drawLandmarks(drawing, [first, last])),
  ];
}
