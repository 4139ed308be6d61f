import { chooseGlyphs, CanvasLine, type TextStyle } from './canvas.ts';
import { describeTimelineEvent, describeActor, type TimelineLabels } from './describe.ts';
import type { TimelineEvent } from './history.ts';
import { countDecimals, formatGap, timeWidth } from './layout.ts';
import { isEntryOf } from './pairing.ts';
import { isGap, type SelectedTrace } from './select.ts';
import { clipText, makePrintable, textWidth, wrapText } from './text.ts';

/** The maximum width of the column of node names. */
const MAX_ACTOR_WIDTH = 20;

function chooseStyle({ event: { type } }: TimelineEvent): TextStyle {
  if (['bug', 'violation', 'crash', 'torn', 'drop'].includes(type)) return 'red';
  if (type === 'fault') return 'yellow';
  return type === 'note' || type === 'calm' ? 'cyan' : 'plain';
}

/** Formats an event, with its message ID so that readers can match sends to deliveries. */
function lineText(moment: TimelineEvent, labels: TimelineLabels): string {
  const text = describeTimelineEvent(moment, labels);
  return isEntryOf(moment, 'send', 'deliver', 'drop', 'release')
    ? `(${moment.event.id}) ${text}`
    : text;
}

export type ListOptions = TimelineLabels & {
  readonly width: number;
  readonly unicode?: boolean;
  readonly color?: boolean;
};

/** Draws a trace as a list with one line per event. Exceptions and violations may wrap. */
export function listLines({ entries }: SelectedTrace, options: ListOptions): CanvasLine[] {
  const { width, unicode = true } = options;
  const { ellipsis, gap, note } = chooseGlyphs(unicode);
  const decimals = countDecimals(entries);
  const left = 3 + timeWidth(entries, decimals) + 2;
  const names = entries.map((entry) =>
    isGap(entry) ? '' : makePrintable(describeActor(entry.event), unicode),
  );
  const column = Math.min(MAX_ACTOR_WIDTH, Math.max(...names.map(textWidth), textWidth(note)));
  const line = (x: number, text: string, style: TextStyle = 'plain'): CanvasLine => {
    const one = new CanvasLine(width);
    one.draw(x, text, style);
    return one;
  };
  return entries.flatMap((entry, i) => {
    if (isGap(entry)) return [line(left - 3, `${gap}  ${formatGap(entry)}`, 'dim')];
    const fails = isEntryOf(entry, 'bug', 'violation');
    const time = entry.event.at.toFixed(decimals);
    const [x, style] = [left + column + 2, chooseStyle(entry)];
    const text = makePrintable(lineText(entry, options), unicode);
    const isWhole = options.showsWholeTexts && isEntryOf(entry, 'say');
    const maxLineCount = isWhole ? Infinity : fails ? 12 : 1;
    const parts = wrapText(text, Math.max(1, width - x), maxLineCount, ellipsis);
    const lines = parts.map((part) => line(x, part, style));
    lines[0]?.draw(left - 2 - time.length, time, 'dim');
    lines[0]?.draw(left, clipText(names[i] ?? '', column, ellipsis), style);
    if (fails || entry.isProof) lines[0]?.draw(0, fails ? '!!' : '!', 'red');
    return lines;
  });
}
