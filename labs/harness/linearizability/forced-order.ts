/** The linearizability checker's fast path, which `KeyCheck` tries before it searches. */
import { ANY_VALUE, NULL_VALUE, type KeyHistory, type KeyOperation } from './key-history.ts';
import { insertFailedCas } from './place-refusals.ts';
import { WriterInference } from './trace-writers.ts';

const NONE = -1; // An operation index that means "no operation".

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
  /** Whether the first return precedes the last call. Such blocks sort last among equal ranks. */
  readonly isForward: boolean;
};

/** Groups one key's operations into blocks by the values that they observed. */
class BlockBuilder {
  readonly #operations: readonly KeyOperation[];
  readonly #inferred: WriterInference;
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
  /** The operations in no block: failed compare-and-swaps, and reads of an unknown value. */
  readonly unchained: number[] = [];

  constructor({ operations }: KeyHistory, inferred: WriterInference) {
    this.#operations = operations;
    this.#inferred = inferred;
    this.#firstReader = new Int32Array(inferred.valueCount).fill(NONE);
    this.#lastReader = new Int32Array(inferred.valueCount).fill(NONE);
    this.#successor = new Int32Array(inferred.valueCount).fill(NONE);
    this.#nextReader = new Int32Array(operations.length).fill(NONE);
  }

  /** Returns undefined if two writes replaced the same value, or the values form a cycle. */
  build(): Block[] | undefined {
    for (let i = 0; i < this.#operations.length; i++)
      if (this.#inferred.tookEffect[i] === 1 && !this.#chain(i)) return undefined;
    const blocks = [{ ...this.#buildBlock(NONE, NULL_VALUE), rank: -Infinity }]; // Initial value.
    for (const head of this.#heads)
      blocks.push(this.#buildBlock(head, this.#inferred.after[head] as number));
    return this.sequence.length === this.#chainedCount ? blocks : undefined;
  }

  #chain(i: number): boolean {
    const { effect } = this.#operations[i] as KeyOperation;
    const observed = this.#inferred.before[i] as number; // A value ID, or `ANY_VALUE` if unknown.
    if (effect === 'cas-failed' || (effect === 'read' && observed === ANY_VALUE)) {
      this.unchained.push(i);
      return true;
    }
    this.#chainedCount++;
    if (effect === 'read') {
      const previousReader = this.#lastReader[observed] as number;
      if (previousReader === NONE) this.#firstReader[observed] = i;
      else this.#nextReader[previousReader] = i;
      this.#lastReader[observed] = i;
    } else if (observed === ANY_VALUE) this.#heads.push(i);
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
      value = this.#inferred.after[successor] as number;
    }
    let firstReturn = Infinity;
    let lastCall = -Infinity;
    for (let i = start; i < sequence.length; i++) {
      const { call, return: returnedAt } = this.#operations[sequence[i] as number] as KeyOperation;
      if (returnedAt < firstReturn) firstReturn = returnedAt;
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
  const inferred = new WriterInference(history);
  const status = inferred.run();
  if (status === 'unclear') return 'unclear';
  const rejectUnlessAmbiguous = () => (inferred.hasUniqueWriters() ? 'no' : 'unclear');
  if (status === 'no') return rejectUnlessAmbiguous();
  const builder = new BlockBuilder(history, inferred);
  const blocks = builder.build();
  if (!blocks) return rejectUnlessAmbiguous();
  if (blocks.length > 1)
    blocks.sort((a, b) =>
      a.rank === b.rank ? Number(a.isForward) - Number(b.isForward) : a.rank < b.rank ? -1 : 1,
    );
  const order: number[] = [];
  for (const { start, end } of blocks)
    for (let i = start; i < end; i++) order.push(builder.sequence[i] as number);
  if (!obeysRealTime(history, order)) return rejectUnlessAmbiguous();
  if (builder.unchained.length === 0) return order;
  return insertFailedCas(history, inferred, order, builder.unchained) ?? 'unclear';
}

/** Checks that if operation A returned before B was called, then A comes before B in `order`. */
function obeysRealTime({ operations }: KeyHistory, order: readonly number[]): boolean {
  let latestCall = -Infinity;
  for (const i of order) {
    const { call, return: returnedAt } = operations[i] as KeyOperation;
    if (returnedAt < latestCall) return false;
    if (call > latestCall) latestCall = call;
  }
  return true;
}
