import type { NodeId } from '../env.ts';
import type { TextStyle } from './canvas.ts';
import type { DiagramLayout, DiagramRow } from './layout.ts';
import { isEntryOf, type EntryOf, type DatagramPairing } from './pairing.ts';
import type { TimelineEntry } from './select.ts';
import { clipText, makePrintable, textWidth } from './text.ts';
import type { MessageId } from '../world/trace.ts';

/** Draws messages between *lanes* (the nodes' columns), as arrows or as ends sharing a letter. */
export class MessageDrawing {
  readonly #layout: DiagramLayout;
  readonly #pairing: DatagramPairing;

  constructor(layout: DiagramLayout, pairing: DatagramPairing) {
    this.#layout = layout;
    this.#pairing = pairing;
  }

  #letter(id: MessageId): string {
    return this.#pairing.letters.get(id) ?? '';
  }

  /** If the sender has no lane, a message is drawn only at its delivery, unless it is dropped. */
  isShownElsewhere({ event, outcomes }: EntryOf<'send'>): boolean {
    return !this.#layout.lanes.has(event.node) && !outcomes.some(({ type }) => type === 'drop');
  }

  /** Whether two sends belong to the same broadcast and can share a row. */
  isSameBroadcast(
    ...pair: readonly [TimelineEntry | undefined, TimelineEntry | undefined]
  ): boolean {
    if (!this.#layout.labels.foldsBroadcasts) return false;
    const [keyA, keyB] = pair.map((entry) => {
      if (!isEntryOf(entry, 'send') || entry.outcomes.length > 0) return undefined;
      const { id, node, at, message, forged } = entry.event;
      const isConnected = this.#letter(id) !== '' || this.#pairing.arrows.has(id);
      return isConnected || forged ? undefined : JSON.stringify([node, at, message]);
    });
    return keyA !== undefined && keyA === keyB;
  }

  /** @param others the other recipients, if this row shows a broadcast */
  drawSend(
    row: DiagramRow,
    { event, outcomes }: EntryOf<'send'>,
    label: string,
    others: readonly NodeId[] = [],
  ): void {
    const { lanes, glyphs } = this.#layout;
    const { node, to, id } = event;
    const [fromX, toX] = [lanes.get(node), lanes.get(to)];
    const dropped = outcomes.some(({ type }) => type === 'drop');
    if (fromX === undefined) return this.drawArrival(row, node, to, id, label, true);
    if (this.#pairing.arrows.has(id) && toX !== undefined)
      return this.#drawArrowStart(row, fromX, toX, id, label);
    const style: TextStyle = dropped ? 'red' : 'plain';
    const text = `${[to, ...others].join(', ')}: ${label}`;
    if (toX !== undefined && toX < fromX) {
      const stub = `${dropped ? glyphs.lost : glyphs.left}${this.#letter(id)}${glyphs.line}`;
      row.draw(fromX - textWidth(stub), stub + glyphs.outLeft, style);
      row.writeAtNode(node, text, style);
    } else {
      const stub = `${glyphs.line}${this.#letter(id)}${dropped ? glyphs.lost : glyphs.right}`;
      row.draw(fromX, glyphs.outRight + stub, style);
      row.writeAtNode(node, text, style, textWidth(stub) + 2);
    }
  }

  drawDelivery(
    row: DiagramRow,
    { event, sentAt, isRepeated }: EntryOf<'deliver'>,
    label: string,
    wasHeld: boolean,
  ): void {
    const { lanes, glyphs, decimals } = this.#layout;
    const { id, node, from } = event;
    const [toX, fromX] = [lanes.get(node), lanes.get(from)];
    if (toX === undefined) return;
    if (this.#pairing.arrows.has(id) && !isRepeated && fromX !== undefined) {
      if (fromX < toX) row.draw(toX - 2, glyphs.fromLeft + glyphs.right);
      else row.draw(toX + 1, glyphs.left + glyphs.fromRight);
      if (this.#shouldLabelArrow(label, id, fromX, toX)) return;
      return row.writeAtNode(node, label, 'plain', fromX < toX ? 2 : 4);
    }
    const needsOrigin = fromX !== undefined && sentAt !== undefined && !this.#letter(id);
    const origin = needsOrigin ? `from ${from} at ${sentAt.toFixed(decimals)}, ` : '';
    this.drawArrival(row, from, node, id, `${origin}${wasHeld ? 'released, ' : ''}${label}`);
  }

  /** Draws a delivery, or a drop on arrival, that isn't connected to its send by an arrow. */
  drawArrival(
    row: DiagramRow,
    from: NodeId,
    to: NodeId,
    id: MessageId,
    text: string,
    lost = false,
  ): void {
    const { lanes, glyphs } = this.#layout;
    const [toX, fromX] = [lanes.get(to), lanes.get(from)];
    const style: TextStyle = lost ? 'red' : 'plain';
    const letter = this.#letter(id);
    if (toX === undefined) return row.writeAtNode(from, `${glyphs.lost}${letter} ${text}`, style);
    const label = fromX === undefined ? `${from}: ${text}` : text;
    if (fromX !== undefined && fromX < toX) {
      const stub = `${letter}${lost ? glyphs.lost : glyphs.right}`;
      row.draw(toX - textWidth(stub), stub, style);
      row.writeAtNode(to, text, style);
    } else {
      const stub = `${lost ? glyphs.lost : glyphs.left}${letter}`;
      row.draw(toX + 1, stub, style);
      row.writeAtNode(to, label, style, textWidth(stub) + 2);
    }
  }

  /** Draws the sending row of an arrow, from the sender's lane at `x` toward the lane at `toX`. */
  #drawArrowStart(row: DiagramRow, x: number, toX: number, id: MessageId, label: string): void {
    const { line, cross, outRight, outLeft, turnRight, turnLeft, ellipsis } = this.#layout.glyphs;
    const [left, right] = x < toX ? [x, toX - 2] : [toX + 2, x];
    row.draw(left, line.repeat(right - left + 1));
    for (const lane of this.#layout.lanes.values())
      if (lane > left && lane < right) row.draw(lane, cross);
    row.draw(x, x < toX ? outRight : outLeft);
    row.draw(x < toX ? right : left, x < toX ? turnRight : turnLeft);
    const text = this.#shouldLabelArrow(label, id, x, toX)
      ? `${this.#letter(id)} ${label}`.trim()
      : this.#letter(id);
    if (text === '') return;
    const clipped = clipText(makePrintable(text, this.#layout.unicode), right - left - 5, ellipsis);
    row.draw(left + 2, ` ${clipped} `);
  }

  /** True if the label fits on the arrow, or if the space beside the arrowhead is no larger. */
  #shouldLabelArrow(label: string, id: MessageId, fromX: number, toX: number): boolean {
    const letter = this.#letter(id);
    const room = Math.abs(toX - fromX) - 7 - (letter === '' ? 0 : letter.length + 1);
    const labelWidth = textWidth(makePrintable(label, this.#layout.unicode));
    return labelWidth <= room || room >= this.#layout.right - toX - 2;
  }
}
