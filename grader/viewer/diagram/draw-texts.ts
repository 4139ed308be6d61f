import { clipText, formatDuration, wrapText } from '../../../labs/harness/timeline/text.ts';
import { describeQuiet, describeRow } from '../run/describe-row.ts';
import { isQuiet, type MomentRow, type Row } from '../run/rows.ts';
import type { Drawing } from './drawing.ts';
import {
  CHARACTER_WIDTH,
  measureRow,
  rowCenter,
  TIME_WIDTH,
  type DiagramLayout,
} from './layout.ts';
import { text, type Shape } from './shapes.ts';

/** The offset from the vertical center of a line of text to its baseline. */
const BASELINE = 4;

export const formatTime = (at: number): string => at.toFixed(1);

const timeText = ({ layout }: Drawing, { at }: Row, place: number): Shape =>
  text('time', [TIME_WIDTH, rowCenter(layout, place) + BASELINE], formatTime(at), 'end');

/** Draws a row's timestamp, unless it repeats the previous one. Idle periods show a duration. */
export function drawTime(drawing: Drawing, row: Row, place: number): Shape[] {
  const { run, layout } = drawing;
  const at = [TIME_WIDTH, rowCenter(layout, place) + BASELINE] as const;
  if (isQuiet(row) && row.differs !== undefined)
    return [text('parting', [layout.actors, at[1]], describeQuiet(run, place))];
  if (isQuiet(row))
    return [
      text('quiet', at, `⋮ ${formatDuration(Math.round(row.quiet))}`, 'end'),
      text('quiet', [layout.actors, at[1]], describeQuiet(run, place)),
    ];
  const before = run.rows[place - 1];
  const isSame = before && !isQuiet(before) && formatTime(before.at) === formatTime(row.at);
  return isSame ? [] : [timeText(drawing, row, place)];
}

export const LINE_HEIGHT = 14;
/** The minimum vertical gap between the labels of adjacent rows. */
const MIN_LEADING = 3;

/** Wraps a row's label, including the node name, to fit the label area. */
export function wrapLabel(
  { width, actors }: DiagramLayout,
  { actor, words }: ReturnType<typeof describeRow>,
  lines: number,
): string[] {
  const room = Math.max(1, Math.floor((width - actors) / CHARACTER_WIDTH));
  return wrapText(`${actor} ${words}`.trim(), room, lines, '…');
}

function drawWrappedLabel(
  { run, layout, labels }: Drawing,
  row: MomentRow,
  place: number,
): Shape[] {
  const { actor, words } = describeRow(run, row, labels);
  const { type = 'note' } = run.moments[row.main]?.event ?? {};
  const lines = wrapLabel(layout, { actor, words }, layout.lines ?? 1);
  const step = Math.min(LINE_HEIGHT, (measureRow(layout, place) - MIN_LEADING) / lines.length);
  const top = rowCenter(layout, place) + BASELINE - ((lines.length - 1) * step) / 2;
  const indent = actor === '' ? 0 : actor.length + 1;
  return [
    ...(actor === '' ? [] : [text(`actor wrapped ${type}`, [layout.actors, top], actor)]),
    ...lines.map((line, i) => {
      const skipped = i === 0 ? indent : 0;
      const at = [layout.actors + skipped * CHARACTER_WIDTH, top + i * step] as const;
      return text(`words ${type}${step < LINE_HEIGHT ? ' small' : ''}`, at, line.slice(skipped));
    }),
  ];
}

/** Draws a row's label (the node and what it did), wrapped or truncated to fit. */
export function drawLabel(drawing: Drawing, row: MomentRow, place: number): Shape[] {
  const { run, layout, labels } = drawing;
  if (layout.lines !== undefined) return drawWrappedLabel(drawing, row, place);
  const y = rowCenter(layout, place) + BASELINE;
  const { actor, words } = describeRow(run, row, labels);
  const { type = 'note' } = run.moments[row.main]?.event ?? {};
  // The layout has no room for the name of a hidden node, whose proof events are still shown.
  const afterActor = layout.actors + (actor.length + 1) * CHARACTER_WIDTH;
  const x = actor === '' ? layout.actors : Math.max(layout.words, afterActor);
  const room = Math.max(0, Math.floor((layout.width - x) / CHARACTER_WIDTH));
  return [
    ...(actor === '' ? [] : [text(`actor ${type}`, [layout.actors, y], actor)]),
    text(`words ${type}`, [x, y], clipText(words, room, '…')),
  ];
}

/** The minimum vertical distance between landmark labels. */
const TEXT_HEIGHT = 16;

/** Labels as many landmarks as fit. Works backward, so that the end of the run takes priority. */
export function drawLandmarks(drawing: Drawing, [first, last]: readonly [number, number]): Shape[] {
  const { run, layout } = drawing;
  let free = Infinity;
  return run.landmarks.toReversed().flatMap((place) => {
    const row = run.rows[place];
    const y = rowCenter(layout, place);
    if (!row || place < first || place > last || y > free) return [];
    free = y - TEXT_HEIGHT;
    if (isQuiet(row)) return drawTime(drawing, row, place);
    return [timeText(drawing, row, place), ...drawLabel(drawing, row, place)];
  });
}
