import type { Arrow } from '../run/arrows.ts';
import { isStopped, type MomentRow } from '../run/rows.ts';
import { colorClass, markMoment, type Drawing } from './drawing.ts';
import { rowCenter, type DiagramLayout } from './layout.ts';
import { BARS, CROSS } from './marks.ts';
import { arrow, line, mark, type Shape } from './shapes.ts';

/** The gap between a lane and the end of an arrow, in pixels. */
const CLEARANCE = 5;
const HEAD = 8;

/** Draws a message that was delivered, or dropped on arrival. */
export function drawArrow(drawing: Drawing, { send, end, fromRow, toRow }: Arrow): Shape[] {
  const { run, layout } = drawing;
  const [sent, ended] = [run.moments[send]?.event, run.moments[end]?.event];
  if (sent?.type !== 'send' || !ended) return [];
  const [from, to] = [layout.columns.get(sent.node), layout.columns.get(sent.to)];
  if (from === undefined || to === undefined) return [];
  const side = Math.sign(to - from);
  const isLost = ended.type === 'drop';
  const style = `message${isLost ? ' lost' : ''}${colorClass(drawing, send)}`;
  const start = [from + side * CLEARANCE, rowCenter(layout, fromRow)] as const;
  const tip = [to - side * CLEARANCE, rowCenter(layout, toRow)] as const;
  const way = isLost ? line(style, start, tip) : arrow(style, start, tip, HEAD);
  return [markMoment(drawing, end, way)];
}

/** The maximum length of the line for a dropped or held message, in pixels. */
const STUB = 30;
export const stubLength = ({ gap }: DiagramLayout): number => Math.min(STUB, gap / 2);

/** Draws stubs for the messages in a row that the network dropped or held. */
export function drawStoppedMessages(drawing: Drawing, row: MomentRow, y: number): Shape[] {
  const { run, layout } = drawing;
  const drawn = new Set<number>();
  return row.moments.flatMap((i) => {
    const moment = run.moments[i];
    if (moment?.event.type !== 'send' || !isStopped(moment)) return [];
    const { node, to } = moment.event;
    const [from, target = Infinity] = [layout.columns.get(node), layout.columns.get(to)];
    if (from === undefined) return [];
    const end = from + Math.sign(target - from) * stubLength(layout);
    if (drawn.has(end)) return [];
    drawn.add(end);
    const style = `message lost${colorClass(drawing, i)}`;
    const isHeld = !moment.outcomes.some(({ type }) => type === 'drop');
    return [line(style, [from, y], [end, y]), mark('cross', [end, y], isHeld ? BARS : CROSS)];
  });
}
