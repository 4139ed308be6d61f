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
  #fullWidthLines(moment: TimelineEvent): CanvasLine[] | undefined {
    const text = describeTimelineEvent(moment, this.#layout.labels);
    if (isEntryOf(moment, 'note', 'calm')) {
      return fullWidthLines(this.#layout, moment, this.#glyphs.note, text, 'cyan');
    }
    if (isEntryOf(moment, 'say')) return this.#longTextLines(moment, text);
    if (!isEntryOf(moment, 'bug', 'violation')) return undefined;
    const isMarked = this.#entries.some((entry) => !isGap(entry) && entry.isProof);
    const proved = isEntryOf(moment, 'violation') && isMarked;
    const where = proved ? ' (proof: the rows marked !)' : '';
    const who = isEntryOf(moment, 'bug') ? `${moment.event.node}:` : moment.event.node;
    return fullWidthLines(this.#layout, moment, '!!', `${who} ${text}${where}`.trim(), 'red');
  }

  /** Draws printed output at full width if it must be shown in full and doesn't fit its column. */
  #longTextLines(moment: EntryOf<'say'>, text: string): CanvasLine[] | undefined {
    const { labels, lanes, right, unicode } = this.#layout;
    const { node } = moment.event;
    const room = right - (lanes.get(node) ?? 0) - 2;
    if (!labels.showsWholeTexts || textWidth(text) <= room) return undefined;
    const mark = makePrintable(`${node}:`, unicode);
    return fullWidthLines(this.#layout, moment, mark, text, 'plain', Infinity);
  }

  #rowLines(moment: TimelineEvent, i: number): CanvasLine[] {
    const [before, after] = [this.#entries[i - 1], this.#entries[i + 1]];
    // A cause and its immediate effect share a row, which is drawn for the effect.
    if (
      isReleasedInNext(moment, after) ||
      isCauseOfNext(moment, after) ||
      isSimultaneousStart(before, moment)
    )
      return [];
    if (isEntryOf(moment, 'send') && this.#messages.isShownElsewhere(moment)) return [];
    if (this.#messages.isCopy(before, moment)) return [];
    const others: string[] = [];
    for (let j = i + 1; this.#messages.isCopy(moment, this.#entries[j]); j++)
      others.push((this.#entries[j] as EntryOf<'send'>).event.to);
    const row = new DiagramRow(this.#layout, moment);
    const text = describeTimelineEvent(moment, this.#layout.labels);
    this.#drawFaults(row, moment, isCauseOfNext(before, moment) ? before : moment);
    if (isEntryOf(moment, 'send')) this.#messages.drawSend(row, moment, text, others);
    else if (isEntryOf(moment, 'deliver'))
      this.#messages.drawDelivery(row, moment, text, isReleasedInNext(before, moment));
    else if (isEntryOf(moment, 'drop', 'release')) {
      const { from, to, id, type } = moment.event;
      const words = isReleasedInNext(before, moment) ? `released, ${text}` : text;
      this.#messages.drawArrival(row, from, to, id, words, type === 'drop');
    } else this.#drawNodeEvent(row, moment, text);
    for (let j = i + 1; isSimultaneousStart(moment, this.#entries[j]); j++) {
      this.#drawNodeEvent(row, this.#entries[j] as TimelineEvent, text);
    }
    return row.lines;
  }

  /** Labels faults where they begin and end, or in the first rows if they began earlier. */
  #drawFaults(row: DiagramRow, moment: TimelineEvent, cause: TimelineEvent): void {
    if (isEntryOf(cause, 'fault')) return this.#drawFault(row, cause);
    const unlabeled = moment.activeFaults.find(({ id }) => !this.#namedFaults.has(id));
    if (!unlabeled) return;
    row.writeFault(unlabeled.text);
    this.#namedFaults.add(unlabeled.id);
  }

  #drawFault(row: DiagramRow, { event, activeFaults }: EntryOf<'fault'>): void {
    const { id, text } = event;
    const place = activeFaults.find((fault) => fault.id === id)?.column ?? 0;
    const begins = event.phase === 'begin';
    row.drawFaultEnd(place, begins ? this.#glyphs.faultBegin : this.#glyphs.faultEnd);
    row.writeFault(begins ? text : this.#namedFaults.has(id) ? 'over' : `over: ${text}`);
    this.#namedFaults.add(id);
  }

  /** Draws an event that involves a single node. */
  #drawNodeEvent(row: DiagramRow, { event }: TimelineEvent, text: string): void {
    if (!('node' in event)) return;
    const x = this.#layout.lanes.get(event.node);
    if (x === undefined) return;
    const [mark, style] = this.#chooseMark(event);
    if (mark !== '') row.draw(x, mark, style);
    row.writeAtNode(event.node, text, style);
  }

  #chooseMark({ type }: TraceEvent): readonly [string, TextStyle] {
    const { crash, start, paused, up, invoke, return: answer, saved } = this.#glyphs;
    if (type === 'crash' || type === 'torn') return [crash, 'red'];
    if (type === 'start') return [start, 'green'];
    if (type === 'pause') return [paused, 'bold'];
    if (type === 'resume') return [up, 'bold'];
    if (type === 'invoke') return [invoke, 'bold'];
    if (type === 'return') return [answer, 'bold'];
    return [type === 'durable' ? saved : '', 'plain'];
  }
}
