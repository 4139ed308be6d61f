/**
 * Renders a trace as text, either as a space-time diagram or as a list.
 *
 * In a diagram, each node has a column and time runs downward. Each row is one event, with its
 * virtual time in ms on the left. Long labels continue on a line without a timestamp.
 *
 *     │  up    ║  saving (output is held back)    ┆  paused    (no line)  down
 *     ▽  the application makes a call    △  the call with the same number returns
 *     ■  a save is durable (old→new)     ╳  a crash, or a save interrupted by a crash
 *     ●  the node starts, with only the state on its disk
 *
 * A message that is delivered in the row after its send is drawn as an arrow:
 *
 *     118.250  ├─ request deposit ──╮ │
 *     120.120  │                    ╰▶│
 *
 * Otherwise, its send and delivery share a letter. Duplicate deliveries are marked "again".
 *
 *     118.250  ├─a▶ bank: request deposit
 *     125.004  │                     a▶│ request deposit
 *     119.000  ├─✗ bank: lost, …       dropped ("cut": by a partition; "held": held back)
 *     131.000  │                     a✗  the recipient was down or had no receiver
 *     133.000  │◀ c2: request …          sent by a node that has no column
 *
 * Faults are bars on the right, from ┏ to ┗. Scenario notes (—) and failures (!!) span all columns.
 * Rows that prove a violation start with !, and ⋮ marks omitted events.
 */
import { chooseGlyphs, type CanvasLine } from './canvas.ts';
import { DiagramDrawing } from './diagram.ts';
import { headerLines, createLayout } from './layout.ts';
import { isShown } from './describe.ts';
import { listLines, type ListOptions } from './list.ts';
import { createNewsFilter } from './repeats.ts';
import {
  selectEntries,
  type SelectedTrace,
  type TimelineForm,
  type TraceSelection,
} from './select.ts';
import type { TraceEvent } from '../world/trace.ts';

export {
  describeEvent,
  describeMessage,
  shorten,
  type DescribeMessage,
  type TimelineLabels,
} from './describe.ts';
export { nodesInTrace } from './history.ts';

/**
 * `width` is the maximum line length in terminal columns, `unicode: false` limits the output to
 * ASCII, and `color` enables ANSI colors. See also `TraceSelection` and `TimelineLabels`.
 */
export type TimelineOptions = TraceSelection & ListOptions;

const renderLines = (lines: readonly CanvasLine[], color = false): string =>
  lines.map((line) => `${line.render(color)}\n`).join('');

/** Hides repeated messages if `foldsRepeats` is set, unless the caller has selected events. */
function hideRepeats(events: readonly TraceEvent[], options: TimelineOptions): TraceSelection {
  const { foldsRepeats, focus, from, to } = options;
  const hasSelection = focus !== undefined || from !== undefined || to !== undefined;
  return foldsRepeats && !hasSelection ? { ...options, focus: createNewsFilter(events) } : options;
}

/** Selects the entries that `renderTimeline` or `renderList` shows. */
export const selectTimeline = (
  events: readonly TraceEvent[],
  options: TimelineOptions,
  form: TimelineForm,
): SelectedTrace =>
  selectEntries(events.filter(isShown(options)), hideRepeats(events, options), form);

/** Renders a space-time diagram, or a list if there are too many nodes to fit. */
export function renderTimeline(events: readonly TraceEvent[], options: TimelineOptions): string {
  const { width, unicode = true, color } = options;
  const selected = selectTimeline(events, options, 'diagram');
  const layout = createLayout(selected, {
    width,
    glyphs: chooseGlyphs(unicode),
    unicode,
    labels: options,
  });
  if (!layout) return renderList(events, options);
  const drawing = new DiagramDrawing(layout, selected.entries);
  return renderLines([...headerLines(layout, selected), ...drawing.lines()], color);
}

/** Renders one line per event, with message IDs in parentheses. */
export function renderList(events: readonly TraceEvent[], options: TimelineOptions): string {
  const selected = selectTimeline(events, options, 'list');
  return renderLines(listLines(selected, options), options.color);
}
