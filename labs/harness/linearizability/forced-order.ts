import { ANYTHING, NOTHING, type KeyHistory, type KeyOperation } from './key-history.ts';
import { placeRefusals } from './place-refusals.ts';
import { WriterTrace } from './trace-writers.ts';

const NONE = -1;

/**
 * A chain of operations that must be adjacent in the linearization, because each observed the
 * result of the previous one. It starts with the initial value or a write that read no value.
 */
type Block = {
  /** The block's index range in `sequence`. */
  readonly start: number;
  readonly end: number;
  /** The sort key: the earlier of the block's first return and its last call. */
  readonly rank: number;
  /** Whether the block's first return precedes its last call. On equal ranks, it sorts later. */
  readonly isForward: boolean;
};

/** Groups one key's operations into blocks by the values that they observed. */
class BlockBuilder {
  readonly #operations: readonly KeyOperation[];
  readonly #trace: WriterTrace;
  /** Indexed by value: its first reader, its last reader, and the write that replaced it. */
  readonly #firstReader: Int32Array;
  readonly #lastReader: Int32Array;
  readonly #successor: Int32Array;
  /** Indexed by operation: the next reader of the same value. */
  readonly #nextReader: Int32Array;
  readonly #heads: number[] = []; // The writes that start a block, since they read no value.
  #chainedCount = 0; // How many operations must end up in a block.
  /** The operations of all blocks, concatenated. */
  readonly sequence: number[] = [];
  /** Failed compare-and-swaps (`refusal`), and reads of an unknown value. They're in no block. */
  readonly failedCas: number[] = [];

  constructor({ operations }: KeyHistory, trace: WriterTrace) {
    this.#operations = operations;
    this.#trace = trace;
    this.#firstReader = new Int32Array(trace.valueCount).fill(NONE);
    this.#lastReader = new Int32Array(trace.valueCount).fill(NONE);
    this.#successor = new Int32Array(trace.valueCount).fill(NONE);
    this.#nextReader = new Int32Array(operations.length).fill(NONE);
  }

  /** Returns undefined if two writes replaced the same value, or the values form a cycle. */
  build(): Block[] | undefined {
    for (let i = 0; i < this.#operations.length; i++)
      if (this.#trace.happened[i] === 1 && !this.#chain(i)) return undefined;
    const blocks = [{ ...this.#buildBlock(NONE, NOTHING), rank: -Infinity }]; // The initial value.
    for (const head of this.#heads)
      blocks.push(this.#buildBlock(head, this.#trace.after[head] as number));
    return this.sequence.length === this.#chainedCount ? blocks : undefined;
  }

  #chain(i: number): boolean {
    const { effect } = this.#operations[i] as KeyOperation;
    const observed = this.#trace.before[i] as number; // A value ID, or `ANYTHING` if unknown.
    if (effect === 'refusal' || (effect === 'read' && observed === ANYTHING)) {
      this.failedCas.push(i);
      return true;
    }
    this.#chainedCount++;
    if (effect === 'read') {
      const previousReader = this.#lastReader[observed] as number;
      if (previousReader === NONE) this.#firstReader[observed] = i;
      else this.#nextReader[previousReader] = i;
      this.#lastReader[observed] = i;
    } else if (observed === ANYTHING) this.#heads.push(i);
    else if (this.#successor[observed] !== NONE) return false;
    else this.#successor[observed] = i;
    return true;
  }

  /** Builds a block: a write, the readers of its value, the write that replaced it, and so on. */
  #buildBlock(head: number, firstValue: number): Block {
    const { sequence } = this;
    const start = sequence.length;
    if (head !== NONE) sequence.push(head);
    let value = firstValue; // Negative if the value was never observed.
    while (value >= 0) {
      let reader = this.#firstReader[value] as number;
      for (; reader !== NONE; reader = this.#nextReader[reader] as number) sequence.push(reader);
      const successor = this.#successor[value] as number;
      if (successor === NONE) break;
      sequence.push(successor);
      value = this.#trace.after[successor] as number;
    }
    let firstReturn = Infinity;
    let lastCall = -Infinity;
    for (let i = start; i < sequence.length; i++) {
      const { call, return: end } = this.#operations[sequence[i] as number] as KeyOperation;
      if (end < firstReturn) firstReturn = end;
      if (call > lastCall) lastCall = call;
    }
    const rank = Math.min(firstReturn, lastCall);
    return { start, end: sequence.length, rank, isForward: firstReturn < lastCall };
  }
}

/**
 * Checks one key in near-linear time if each observed value has only one possible writer, which
 * forces the order (after Gibbons & Korach 1997). Returns 'unclear' if a search is needed.
 *
 * Block X must precede block Y if X's first return is before Y's last call. Unless two blocks must
 * precede each other, sorting by the smaller of those two times satisfies every such constraint.
 * (To see why, consider the four combinations of `isForward`.)
 */
export function findForcedOrder(history: KeyHistory): readonly number[] | 'no' | 'unclear' {
  const trace = new WriterTrace(history);
  const status = trace.run();
  if (status === 'unclear') return 'unclear';
  const rejectIfCertain = () => (trace.isCertain() ? 'no' : 'unclear');
  if (status === 'no') return rejectIfCertain();
  const builder = new BlockBuilder(history, trace);
  const blocks = builder.build();
  if (!blocks) return rejectIfCertain();
  if (blocks.length > 1)
    blocks.sort((a, b) =>
      a.rank === b.rank ? Number(a.isForward) - Number(b.isForward) : a.rank < b.rank ? -1 : 1,
    );
  const order: number[] = [];
  for (const { start, end } of blocks)
    for (let i = start; i < end; i++) order.push(builder.sequence[i] as number);
  if (!obeysRealTime(history, order)) return rejectIfCertain();
  if (builder.failedCas.length === 0) return order;
  return placeRefusals(history, trace, order, builder.failedCas) ?? 'unclear';
}

/** Checks that no operation returned before the call of one that precedes it in the order. */
function obeysRealTime({ operations }: KeyHistory, order: readonly number[]): boolean {
  let latestCall = -Infinity;
  for (const i of order) {
    const { call, return: end } = operations[i] as KeyOperation;
    if (end < latestCall) return false;
    if (call > latestCall) latestCall = call;
  }
  return true;
}
