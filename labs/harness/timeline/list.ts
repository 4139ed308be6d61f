import { chooseGlyphs, CanvasLine, type TextStyle } from './canvas.ts';
import { describeTimelineEvent, describeActor, type TimelineLabels } from './describe.ts';
import type { TimelineEvent } from './history.ts';
import { countDecimals, formatGap, timeWidth } from './layout.ts';
import { isEntryOf } from './pairing.ts';
import { isGap, type SelectedTrace } from './select.ts';
import { clipText, makePrintable, textWidth, wrapText } from './text.ts';

const MAX_NAME_WIDTH = 20;

function chooseStyle({ event: { type } }: TimelineEvent): TextStyle {
  if (['bug', 'violation', 'crash', 'torn', 'drop'].includes(type)) return 'red';
  if (type === 'fault') return 'yellow';
  return type === 'note' || type === 'calm' ? 'cyan' : 'plain';
}

/** Formats an event, with its message ID so that readers can match sends to deliveries. */
function lineText(item: TimelineEvent, labels: TimelineLabels): string {
  const text = describeTimelineEvent(item, labels);
  return isEntryOf(item, 'send', 'deliver', 'drop', 'release')
    ? `(${item.event.id}) ${text}`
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
  const nameX = 3 + timeWidth(entries, decimals) + 2;
  const names = entries.map((entry) =>
    isGap(entry) ? '' : makePrintable(describeActor(entry.event), unicode),
  );
  const nameWidth = Math.min(MAX_NAME_WIDTH, Math.max(...[...new Set(names), note].map(textWidth)));
  const createLine = (x: number, text: string, style: TextStyle = 'plain'): CanvasLine => {
    const canvas = new CanvasLine(options.keepsLinesWhole ? x + textWidth(text) : width);
    canvas.draw(x, text, style);
    return canvas;
  };
  return entries.flatMap((entry, i) => {
    if (isGap(entry)) return [createLine(nameX - 3, `${gap}  ${formatGap(entry)}`, 'dim')];
    const isFailure = isEntryOf(entry, 'bug', 'violation');
    const time = entry.event.at.toFixed(decimals);
    const [x, style] = [nameX + nameWidth + 2, chooseStyle(entry)];
    const text = makePrintable(lineText(entry, options), unicode);
    const showsFullText = options.showsWholeTexts && isEntryOf(entry, 'say');
    const maxLineCount = showsFullText ? Infinity : isFailure ? 12 : 1;
    const room = options.keepsLinesWhole ? Infinity : Math.max(1, width - x);
    const parts = wrapText(text, room, maxLineCount, ellipsis);
    const lines = parts.map((part) => createLine(x, part, style));
    lines[0]?.draw(nameX - 2 - time.length, time, 'dim');
    lines[0]?.draw(nameX, clipText(names[i] ?? '', nameWidth, ellipsis), style);
    // Mark failures with `!!`, and the events that a violation cites with `!`.
    if (isFailure || entry.isProof) lines[0]?.draw(0, isFailure ? '!!' : '!', 'red');
    return lines;
  });
}
