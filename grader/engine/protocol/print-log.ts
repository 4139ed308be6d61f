import type { EventOf, NodeId, TraceEvent } from '#harness';

/** The output of one call to a `console` method or to `env.trace`. */
export type Print = EventOf<'say'>;

export const isPrint = (event: TraceEvent): event is Print => event.type === 'say';

/**
 * How many of a node's last prints a report shows. These are always kept, however much the other
 * nodes print.
 */
export const LAST_PRINTS = 3;

/**
 * The limit for one run's prints, in characters of JSON, which adds about 60 to each. The latest
 * prints are kept. A report's shorter trace has a lower limit.
 */
const MAX_SIZE = 8_000_000;
/** The size charged for each extra line of a print, since a replay shows each line as a row. */
const ROW_SIZE = 50;

/** `position` is the number of other events that came before the print. */
type Entry = { readonly print: Print; readonly position: number; readonly size: number };

/** Keeps a run's latest prints, up to a total size, and counts the rest. */
export class PrintLog {
  readonly #maxSize: number;
  readonly #lastByNode = new Map<NodeId, readonly Entry[]>();
  #entries: Entry[] = [];
  #addedSize = 0; // Since the last trim.
  #count = 0;

  constructor(maxSize = MAX_SIZE) {
    this.#maxSize = Math.min(maxSize, MAX_SIZE);
  }

  add(print: Print, position = 0): void {
    const size = JSON.stringify(print).length + ROW_SIZE * (print.text.split('\n').length - 1);
    const entry = { print, position, size };
    const earlier = this.#lastByNode.get(print.node) ?? [];
    this.#lastByNode.set(print.node, [...earlier, entry].slice(-LAST_PRINTS));
    this.#entries.push(entry);
    this.#count++;
    this.#addedSize += entry.size;
    if (this.#addedSize > this.#maxSize) this.#trim();
  }

  #trim(): void {
    let room = this.#maxSize;
    const lastDropped = this.#entries.findLastIndex(({ size }) => (room -= size) < 0);
    const pinned = new Set([...this.#lastByNode.values()].flat());
    this.#entries = this.#entries.filter((entry, i) => i > lastDropped || pinned.has(entry));
    this.#addedSize = 0;
  }

  /** Returns the output that fits within the size limit, and empties the log. */
  take(): Print[] {
    const prints = this.list().map(({ print }) => print);
    [this.#entries, this.#count] = [[], 0];
    this.#lastByNode.clear();
    return prints;
  }

  /** Lists the entries within the size limit. If any were dropped, the first has `omittedCount`. */
  list(): Entry[] {
    this.#trim();
    const omittedCount = this.#count - this.#entries.length;
    return this.#entries.map((entry, i) =>
      i === 0 && omittedCount > 0 ? { ...entry, print: { ...entry.print, omittedCount } } : entry,
    );
  }
}
