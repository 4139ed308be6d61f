import type { Glyphs, CanvasLine, TextStyle } from './canvas.ts';
import { describeTimelineEvent } from './describe.ts';
import type { TimelineEvent } from './history.ts';
import { fullWidthLines, gapLine, DiagramRow, type DiagramLayout } from './layout.ts';
import { MessageDrawing } from './messages.ts';
import {
  isCauseOfNext,
  isEntryOf,
  pairDatagrams,
  isReleasedInNext,
  isSimultaneousStart,
  type EntryOf,
} from './pairing.ts';
import { isGap, type TimelineEntry } from './select.ts';
import { makePrintable, textWidth } from './text.ts';
import type { TraceEvent } from '../world/trace.ts';

/** Draws the rows of a space-time diagram. */
export class DiagramDrawing {
  readonly #layout: DiagramLayout;
  readonly #glyphs: Glyphs;
  readonly #entries: readonly TimelineEntry[];
  readonly #messages: MessageDrawing;
  /** IDs of the faults that an earlier row has already labeled. */
  readonly #namedFaults = new Set<string>();

  constructor(layout: DiagramLayout, entries: readonly TimelineEntry[]) {
    this.#layout = layout;
    this.#glyphs = layout.glyphs;
    this.#entries = entries;
    this.#messages = new MessageDrawing(layout, pairDatagrams(entries, layout.lanes));
  }

  lines(): CanvasLine[] {
    return this.#entries.flatMap((entry, i) =>
      isGap(entry)
        ? [gapLine(this.#layout, entry)]
        : (this.#fullWidthLines(entry) ?? this.#rowLines(entry, i)),
    );
  }

  /** Draws events that span all columns. Returns undefined for other events. */
  #fullWidthLines(item: TimelineEvent): CanvasLine[] | undefined {
    const text = describeTimelineEvent(item, this.#layout.labels);
    if (isEntryOf(item, 'note', 'calm')) {
      return fullWidthLines(this.#layout, item, this.#glyphs.note, text, 'cyan');
    }
    if (isEntryOf(item, 'say')) return this.#longTextLines(item, text);
    if (!isEntryOf(item, 'bug', 'violation')) return undefined;
    const hasProofRows = this.#entries.some((entry) => !isGap(entry) && entry.isProof);
    const showsProof = isEntryOf(item, 'violation') && hasProofRows;
    const hint = showsProof ? ' (proof: the rows marked !)' : '';
    const subject = isEntryOf(item, 'bug') ? `${item.event.node}:` : item.event.node;
    return fullWidthLines(this.#layout, item, '!!', `${subject} ${text}${hint}`.trim(), 'red');
  }

  /** Draws printed output at full width if it must be shown in full and doesn't fit its column. */
  #longTextLines(item: EntryOf<'say'>, text: string): CanvasLine[] | undefined {
    const { labels, lanes, right, unicode } = this.#layout;
    const { node } = item.event;
    const room = right - (lanes.get(node) ?? 0) - 2;
    const length = textWidth(makePrintable(text, unicode));
    if (!labels.showsWholeTexts || length <= room) return undefined;
    const mark = makePrintable(`${node}:`, unicode);
    const width = this.#layout.width + (labels.keepsLinesWhole ? length : 0);
    return fullWidthLines({ ...this.#layout, width }, item, mark, text, 'plain', Infinity);
  }

  #rowLines(item: TimelineEvent, i: number): CanvasLine[] {
    const [previous, next] = [this.#entries[i - 1], this.#entries[i + 1]];
    // Skip events that are drawn in a neighbor's row: a release or fault shares the row of its
    // effect, and nodes that start at the same time share one row.
    if (
      isReleasedInNext(item, next) ||
      isCauseOfNext(item, next) ||
      isSimultaneousStart(previous, item)
    )
      return [];
    if (isEntryOf(item, 'send') && this.#messages.isShownElsewhere(item)) return [];
    if (this.#messages.isSameBroadcast(previous, item)) return [];
    const recipients: string[] = [];
    for (let j = i + 1; this.#messages.isSameBroadcast(item, this.#entries[j]); j++)
      recipients.push((this.#entries[j] as EntryOf<'send'>).event.to);
    const row = new DiagramRow(this.#layout, item);
    const text = describeTimelineEvent(item, this.#layout.labels);
    this.#drawFaults(row, item, isCauseOfNext(previous, item) ? previous : item);
    if (isEntryOf(item, 'send')) this.#messages.drawSend(row, item, text, recipients);
    else if (isEntryOf(item, 'deliver'))
      this.#messages.drawDelivery(row, item, text, isReleasedInNext(previous, item));
    else if (isEntryOf(item, 'drop', 'release')) {
      const { from, to, id, type } = item.event;
      const label = isReleasedInNext(previous, item) ? `released, ${text}` : text;
      this.#messages.drawArrival(row, from, to, id, label, type === 'drop');
    } else this.#drawNodeEvent(row, item, text);
    for (let j = i + 1; isSimultaneousStart(item, this.#entries[j]); j++) {
      this.#drawNodeEvent(row, this.#entries[j] as TimelineEvent, text);
    }
    return row.lines;
  }

  /** If `cause` is a fault's start or end, draws it. Otherwise labels an unlabeled active fault. */
  #drawFaults(row: DiagramRow, item: TimelineEvent, cause: TimelineEvent): void {
    if (isEntryOf(cause, 'fault')) return this.#drawFault(row, cause);
    const unlabeled = item.activeFaults.find(({ id }) => !this.#namedFaults.has(id));
    if (!unlabeled) return;
    row.writeFault(unlabeled.text);
    this.#namedFaults.add(unlabeled.id);
  }

  #drawFault(row: DiagramRow, { event, activeFaults }: EntryOf<'fault'>): void {
    const { id, text } = event;
    const column = activeFaults.find((fault) => fault.id === id)?.column ?? 0;
    const begins = event.phase === 'begin';
    row.drawFaultEnd(column, begins ? this.#glyphs.faultBegin : this.#glyphs.faultEnd);
    row.writeFault(begins ? text : this.#namedFaults.has(id) ? 'over' : `over: ${text}`);
    this.#namedFaults.add(id);
  }

  #drawNodeEvent(row: DiagramRow, { event }: TimelineEvent, text: string): void {
    if (!('node' in event)) return;
    const x = this.#layout.lanes.get(event.node);
    if (x === undefined) return;
    const [mark, style] = this.#chooseMark(event);
    if (mark !== '') row.draw(x, mark, style);
    row.writeAtNode(event.node, text, style);
  }

  #chooseMark({ type }: TraceEvent): readonly [string, TextStyle] {
    const { crash, start, paused, up, invoke, return: returnMark, saved } = this.#glyphs;
    if (type === 'crash' || type === 'torn') return [crash, 'red'];
    if (type === 'start') return [start, 'green'];
    if (type === 'pause') return [paused, 'bold'];
    if (type === 'resume') return [up, 'bold'];
    if (type === 'invoke') return [invoke, 'bold'];
    if (type === 'return') return [returnMark, 'bold'];
    return [type === 'durable' ? saved : '', 'plain'];
  }
}
