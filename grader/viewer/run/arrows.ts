import type { TimelineEvent } from '../../../labs/harness/timeline/history.ts';
import { NONE, type EventLinks } from './event-links.ts';

/** A message's arrow. `send` and `end` are event indexes. */
export type Arrow = {
  readonly send: number;
  /** The event in which the message was delivered, or dropped on arrival. */
  readonly end: number;
  readonly fromRow: number;
  readonly toRow: number;
};

/** The number of rows per bucket. Each bucket lists the arrows that overlap its rows. */
const BLOCK = 64;

/** Finds the arrows that cross a range of rows, even if both ends are outside it. */
export class ArrowIndex {
  readonly #blocks = new Map<number, Arrow[]>();

  constructor(moments: readonly TimelineEvent[], { cause }: EventLinks, rowOf: Int32Array) {
    for (const [end, { event }] of moments.entries()) {
      if (event.type !== 'deliver' && event.type !== 'drop') continue;
      const send = cause[end] ?? NONE;
      const [fromRow = NONE, toRow = NONE] = [rowOf[send], rowOf[end]];
      if (fromRow !== NONE && toRow !== NONE) this.#add({ send, end, fromRow, toRow });
    }
  }

  #add(arrow: Arrow): void {
    for (let block = blockOf(arrow.fromRow); block <= blockOf(arrow.toRow); block++) {
      const arrows = this.#blocks.get(block);
      if (arrows) arrows.push(arrow);
      else this.#blocks.set(block, [arrow]);
    }
  }

  /** Returns the arrows that overlap rows `first` through `last`, inclusive. */
  findBetween(first: number, last: number): Arrow[] {
    const found = new Set<Arrow>();
    for (let block = blockOf(first); block <= blockOf(last); block++)
      for (const arrow of this.#blocks.get(block) ?? [])
        if (arrow.fromRow <= last && arrow.toRow >= first) found.add(arrow);
    return [...found];
  }
}

const blockOf = (row: number): number => Math.floor(row / BLOCK);
