/** The last step of `findForcedOrder`: fits failed compare-and-swaps (cas) into its order. */
import { NULL_VALUE, type KeyHistory, type KeyOperation } from './key-history.ts';
import type { WriterInference } from './trace-writers.ts';

/** Describes the gaps in an ordered list of operations. Gap `i` comes just before operation `i`. */
type Gaps = {
  /** The key's value at each gap. */
  readonly valueAt: Int32Array;
  /** The next gap at which the key has a different value. */
  readonly nextChange: Int32Array;
  /** The latest call before the gap, and the earliest return after it. */
  readonly lastCall: Float64Array;
  readonly firstReturn: Float64Array;
};

function describeGaps(
  { operations, values }: KeyHistory,
  { after: written }: WriterInference,
  order: readonly number[],
): Gaps {
  const count = order.length + 1;
  const valueAt = new Int32Array(count).fill(NULL_VALUE);
  const lastCall = new Float64Array(count).fill(-Infinity);
  for (let gap = 0; gap < order.length; gap++) {
    const i = order[gap] as number;
    const { effect, call, after: suffix } = operations[i] as KeyOperation;
    const value = valueAt[gap] as number;
    lastCall[gap + 1] = Math.max(lastCall[gap] as number, call);
    if (effect === 'read') valueAt[gap + 1] = value;
    else if (effect === 'append') valueAt[gap + 1] = values.append(value, suffix);
    else valueAt[gap + 1] = written[i] as number;
  }
  const nextChange = new Int32Array(count).fill(count);
  const firstReturn = new Float64Array(count).fill(Infinity);
  for (let gap = order.length - 1; gap >= 0; gap--) {
    const { return: returnTime } = operations[order[gap] as number] as KeyOperation;
    nextChange[gap] = valueAt[gap] === valueAt[gap + 1] ? (nextChange[gap + 1] as number) : gap + 1;
    firstReturn[gap] = Math.min(firstReturn[gap + 1] as number, returnTime);
  }
  return { valueAt, nextChange, lastCall, firstReturn };
}

/**
 * Inserts each failed cas into a linearization, at a gap where the key didn't hold the expected
 * value. Each takes the earliest possible gap, which leaves the most room for the rest. Returns
 * undefined if they don't fit this order, though they might fit a different one.
 */
export function insertFailedCas(
  history: KeyHistory,
  inferred: WriterInference,
  order: readonly number[],
  failedCas: readonly number[],
): readonly number[] | undefined {
  const { valueAt, nextChange, lastCall, firstReturn } = describeGaps(history, inferred, order);
  const opAt = (i: number) => history.operations[i] as KeyOperation;
  const byReturn = failedCas.toSorted((a, b) => opAt(a).return - opAt(b).return);
  const gapOf = new Int32Array(history.operations.length);
  let returned = 0;
  let gap = 0;
  for (const cas of failedCas) {
    const { call, return: returnTime, effect, before: expected } = opAt(cas);
    // A failed cas must follow every operation that returned before it was called.
    for (; opAt(byReturn[returned] as number).return < call; returned++)
      gap = Math.max(gap, gapOf[byReturn[returned] as number] as number);
    while ((firstReturn[gap] as number) < call) gap++;
    const chosen =
      effect === 'cas-failed' && valueAt[gap] === expected ? (nextChange[gap] as number) : gap;
    if (chosen > order.length || (lastCall[chosen] as number) > returnTime) return undefined;
    gapOf[cas] = chosen;
  }
  const byGap = failedCas.toSorted((a, b) => (gapOf[a] as number) - (gapOf[b] as number));
  const merged: number[] = [];
  let placed = 0;
  for (let i = 0; i <= order.length; i++) {
    while (placed < byGap.length && gapOf[byGap[placed] as number] === i)
      merged.push(byGap[placed++] as number);
    if (i < order.length) merged.push(order[i] as number);
  }
  return merged;
}
