import { colorClass, type Drawing } from './drawing.ts';
import { drawLandmarks } from './draw-texts.ts';
import { rowCenter } from './layout.ts';
import { line, shape, type Shape } from './shapes.ts';

/** Below this row height, the overview is drawn instead of individual rows. */
export const MIN_ROW_HEIGHT = 4;

/** Draws all messages of the same color as a single path, without duplicate lines. */
function drawMessages(drawing: Drawing): Shape[] {
  const { run, layout } = drawing;
  const lines = new Map<string, Set<string>>();
  for (const { send, fromRow, toRow } of run.arrows.findBetween(0, run.rows.length)) {
    const event = run.moments[send]?.event;
    if (event?.type !== 'send') continue;
    const [from, to] = [layout.columns.get(event.node), layout.columns.get(event.to)];
    if (from === undefined || to === undefined) continue;
    const [y1, y2] = [rowCenter(layout, fromRow), rowCenter(layout, toRow)].map(Math.round);
    const style = `message${colorClass(drawing, send)}`;
    const same = lines.get(style) ?? new Set();
    lines.set(style, same.add(`M${Math.round(from)} ${y1}L${Math.round(to)} ${y2}`));
  }
  return [...lines].map(([style, paths]) =>
    shape('path', { class: style, d: [...paths].join('') }),
  );
}

/** Draws lanes that show only whether a node is up or down. Finer detail wouldn't be visible. */
function drawLanes({ layout, run }: Drawing): Shape[] {
  const end = run.rows.length * layout.rowHeight;
  return [...run.laneChanges].flatMap(([node, changes]) => {
    const x = layout.columns.get(node) ?? 0;
    const lives = changes.filter(
      ({ state }, i) => (state === 'down') !== (changes[i - 1]?.state === 'down') || i === 0,
    );
    return lives.map(({ row, state }, i) => {
      const next = lives[i + 1];
      const bottom = next ? rowCenter(layout, next.row) : end;
      const style = `lane ${state === 'down' ? 'down' : 'up'}`;
      return line(style, [x, rowCenter(layout, row)], [x, bottom]);
    });
  });
}

/** Draws a zoomed-out view of the whole run. */
export const drawOverview = (drawing: Drawing): Shape[] => [
  ...drawLanes(drawing),
  ...drawMessages(drawing),
  ...drawLandmarks(drawing, [0, drawing.run.rows.length]),
];
