import type { TimelineLabels } from '#harness';
import { textWidth } from '../../../labs/harness/timeline/text.ts';
import { describeRow } from '../run/describe-row.ts';
import { isQuiet, type Row } from '../run/rows.ts';
import type { RunModel } from '../run/run-model.ts';
import { LINE_HEIGHT, wrapLabel } from './draw-texts.ts';
import { CHARACTER_WIDTH, createLayout, packLayout, type DiagramLayout } from './layout.ts';

/** The vertical gap between the labels of adjacent rows. */
const LEADING = 8;
/** The minimum label width. Narrower labels would wrap in the middle of words. */
const MIN_LABEL_CHARS = 16;

/**
 * Creates a layout that never truncates labels: each row is as tall as its label needs. It measures
 * every row, so use it for short runs.
 */
export function createWrappedLayout(
  run: RunModel,
  labels: TimelineLabels,
  width: number,
): DiagramLayout {
  const texts = run.rows.map((row) => (isQuiet(row) ? undefined : describeRow(run, row, labels)));
  const plain = createLayout(run.nodes, width, LINE_HEIGHT + LEADING);
  const room = (width - plain.words) / CHARACTER_WIDTH;
  if (texts.every((text) => textWidth(text?.words ?? '') <= room)) return plain;

  const packed = packLayout(plain);
  const minWidth = Math.ceil(packed.actors + MIN_LABEL_CHARS * CHARACTER_WIDTH);
  const layout = { ...packed, width: Math.max(width, minWidth), lines: Infinity };
  const tops = [0];
  for (const text of texts) {
    const lines = text ? wrapLabel(layout, text, Infinity).length : 1;
    tops.push((tops.at(-1) ?? 0) + lines * LINE_HEIGHT + LEADING);
  }
  return { ...layout, tops };
}

/** Label width is estimated from this many rows at the end of the run. */
const MAX_MEASURED_ROWS = 300;
const TWO_LINES_HEIGHT = 25;
/** If labels would get fewer characters than this, scroll horizontally instead of wrapping them. */
const MIN_READABLE_CHARS = 30;

const longestTexts = new WeakMap<RunModel, number>();

/**
 * Creates a layout for a run of any length. To fit the labels, it first packs the columns and then
 * wraps to two lines. Returns undefined if `width` is too small.
 */
export function createReadableLayout(
  run: RunModel,
  labels: TimelineLabels,
  width: number,
): DiagramLayout | undefined {
  const measure = (row: Row): number =>
    isQuiet(row) ? 0 : textWidth(describeRow(run, row, labels).words);
  const longest =
    longestTexts.get(run) ?? Math.max(0, ...run.rows.slice(-MAX_MEASURED_ROWS).map(measure));
  longestTexts.set(run, longest);
  const plain = createLayout(run.nodes, width, LINE_HEIGHT + LEADING);
  const layout = packLayout(plain, plain.words + (longest + 1) * CHARACTER_WIDTH - width);
  const room = (width - layout.words) / CHARACTER_WIDTH;
  if (longest <= room) return layout;
  if (room < MIN_READABLE_CHARS) return undefined;
  return { ...layout, lines: 2, rowHeight: TWO_LINES_HEIGHT };
}
