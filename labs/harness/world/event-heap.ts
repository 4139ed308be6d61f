/** An entry in the simulator's event queue. */
export type ScheduledEvent = {
  /** Virtual time in whole microseconds. */
  readonly at: number;
  /** Breaks ties between simultaneous events. Equal values run in scheduling order. */
  readonly tie: number;
  readonly sequence: number; // The scheduling order.
  /** Returns true if student or scenario code may have run, so microtasks must be drained. */
  readonly run: () => boolean;
  /** True if the event belongs to the scenario rather than to the simulated system. */
  readonly isStoryEvent: boolean;
  /** For a timer, the clock that it belongs to. */
  readonly clock: object | undefined;
};

const isBefore = (a: ScheduledEvent, b: ScheduledEvent): boolean =>
  a.at !== b.at ? a.at < b.at : a.tie !== b.tie ? a.tie < b.tie : a.sequence < b.sequence;

/** A binary min-heap of events, ordered by time. */
export class EventHeap {
  readonly #items: ScheduledEvent[] = [];

  get first(): ScheduledEvent | undefined {
    return this.#items[0];
  }

  /** Removes and returns one clock's timers, earliest first. Scans the heap, but is rarely used. */
  takeTimers(clock: object): ScheduledEvent[] {
    const all = this.#items.splice(0);
    for (const event of all) if (event.clock !== clock) this.push(event);
    return all.filter((event) => event.clock === clock).toSorted((a, b) => a.at - b.at);
  }

  push(item: ScheduledEvent): void {
    const items = this.#items;
    let hole = items.length;
    items.push(item);
    while (hole > 0) {
      const parentIndex = (hole - 1) >> 1;
      const parent = items[parentIndex] as ScheduledEvent;
      if (!isBefore(item, parent)) break;
      items[hole] = parent;
      hole = parentIndex;
    }
    items[hole] = item;
  }

  pop(): ScheduledEvent | undefined {
    const items = this.#items;
    const first = items[0];
    const last = items.pop();
    if (first === undefined || last === undefined || items.length === 0) return first;
    const { length } = items;
    let hole = 0;
    for (;;) {
      let child = 2 * hole + 1;
      if (child >= length) break;
      if (
        child + 1 < length &&
        isBefore(items[child + 1] as ScheduledEvent, items[child] as ScheduledEvent)
      )
        child++;
      const next = items[child] as ScheduledEvent;
      if (!isBefore(next, last)) break;
      items[hole] = next;
      hole = child;
    }
    items[hole] = last;
    return first;
  }
}
