/** The real-time interval of an operation. */
export type TimedOperation = {
  readonly call: number;
  /** Infinity if the operation is pending, in which case it may never take effect. */
  readonly return: number;
};

export const hasReturned = (operation: TimedOperation): boolean => operation.return < Infinity;

/** Sorts indexes by ascending key. The input is usually sorted already, so check that first. */
function sortIndices(indices: number[], keyOf: (index: number) => number): readonly number[] {
  for (let i = 1; i < indices.length; i++)
    if (keyOf(indices[i - 1] as number) > keyOf(indices[i] as number))
      return indices.toSorted((a, b) => keyOf(a) - keyOf(b));
  return indices;
}

/**
 * A doubly linked list of the calls and returns that the search hasn't linearized yet, in time
 * order (Wing & Gong 1993). Only calls that precede the first return can be linearized next.
 *
 * Entry `i` is the call of operation `i`, and entry `size + i` is its return.
 */
export class EventList {
  readonly size: number;
  readonly next: Int32Array;
  readonly #previous: Int32Array;
  readonly #operations: readonly TimedOperation[];
  /**
   * Each operation's bit position. Overlapping operations get different positions, so a set of them
   * fits in a small bitmask however long the history is.
   */
  readonly slots: Int32Array;
  slotCount = 0;

  constructor(operations: readonly TimedOperation[]) {
    const size = operations.length;
    this.size = size;
    this.#operations = operations;
    this.next = new Int32Array(2 * size + 1);
    this.#previous = new Int32Array(2 * size + 1);
    this.slots = new Int32Array(size);
    const calls: number[] = [];
    const returns: number[] = [];
    for (let i = 0; i < size; i++) {
      calls.push(i);
      if (hasReturned(operations[i] as TimedOperation)) returns.push(i);
    }
    this.#link(
      sortIndices(calls, (i) => (operations[i] as TimedOperation).call),
      sortIndices(returns, (i) => (operations[i] as TimedOperation).return),
    );
  }

  /** The sentinel entry, which comes before the first event and after the last. */
  get head(): number {
    return 2 * this.size;
  }

  #link(calls: readonly number[], returns: readonly number[]): void {
    const freeSlots: number[] = [];
    let last = this.head;
    let nextCall = 0;
    const append = (entry: number): void => {
      this.next[last] = entry;
      this.#previous[entry] = last;
      last = entry;
    };
    const appendCall = (): void => {
      const operation = calls[nextCall++] as number;
      this.slots[operation] = freeSlots.pop() ?? this.slotCount++;
      append(operation);
    };
    for (const operation of returns) {
      const end = (this.#operations[operation] as TimedOperation).return;
      // Intervals are closed, so a call comes before a return with the same timestamp.
      while (
        nextCall < calls.length &&
        (this.#operations[calls[nextCall] as number] as TimedOperation).call <= end
      )
        appendCall();
      append(this.size + operation);
      freeSlots.push(this.slots[operation] as number);
    }
    while (nextCall < calls.length) appendCall();
    append(this.head);
  }

  /** Unlinks the call last, so that its `next` still points to an entry in the list. */
  remove(operation: number): void {
    if (hasReturned(this.#operations[operation] as TimedOperation))
      this.#unlink(this.size + operation);
    this.#unlink(operation);
  }

  /** Undoes `remove`. Operations must be restored in reverse order of removal. */
  restore(operation: number): void {
    this.#relink(operation);
    if (hasReturned(this.#operations[operation] as TimedOperation))
      this.#relink(this.size + operation);
  }

  #unlink(entry: number): void {
    const previous = this.#previous[entry] as number;
    const next = this.next[entry] as number;
    this.next[previous] = next;
    this.#previous[next] = previous;
  }

  #relink(entry: number): void {
    this.next[this.#previous[entry] as number] = entry;
    this.#previous[this.next[entry] as number] = entry;
  }
}
