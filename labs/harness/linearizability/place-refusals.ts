import { NOTHING, type KeyHistory, type KeyOperation } from './key-history.ts';
import type { WriterTrace } from './trace-writers.ts';

/** Describes the gaps in an ordered list of operations. Gap `i` comes just before operation `i`. */
type Gaps = {
  /** The key's value at each gap. */
  readonly held: Int32Array;
  /** The next gap at which the key has a different value. */
  readonly nextChange: Int32Array;
  /** The latest call before the gap, and the earliest return after it. */
  readonly lastCall: Float64Array;
  readonly firstReturn: Float64Array;
};

function describeGaps(
  { operations, values }: KeyHistory,
  { after }: WriterTrace,
  order: readonly number[],
): Gaps {
  const count = order.length + 1;
  const held = new Int32Array(count).fill(NOTHING);
  const lastCall = new Float64Array(count).fill(-Infinity);
  for (let gap = 0; gap < order.length; gap++) {
    const i = order[gap] as number;
    const { effect, call, after: suffix } = operations[i] as KeyOperation;
    const value = held[gap] as number;
    lastCall[gap + 1] = Math.max(lastCall[gap] as number, call);
    if (effect === 'read') held[gap + 1] = value;
    else held[gap + 1] = effect === 'append' ? values.append(value, suffix) : (after[i] as number);
  }
  const nextChange = new Int32Array(count).fill(count);
  const firstReturn = new Float64Array(count).fill(Infinity);
  for (let gap = order.length - 1; gap >= 0; gap--) {
    const { return: end } = operations[order[gap] as number] as KeyOperation;
    nextChange[gap] = held[gap] === held[gap + 1] ? (nextChange[gap + 1] as number) : gap + 1;
    firstReturn[gap] = Math.min(firstReturn[gap + 1] as number, end);
  }
  return { held, nextChange, lastCall, firstReturn };
}

/**
 * Inserts each *refusal* (failed compare-and-swap) into a linearization, where the key didn't hold
 * the expected value. Each takes the earliest possible gap, which leaves the most room for the
 * rest. Returns undefined if they don't fit this order, though they might fit a different one.
 */
export function placeRefusals(
  history: KeyHistory,
  trace: WriterTrace,
  order: readonly number[],
  refusals: readonly number[],
): readonly number[] | undefined {
  const { held, nextChange, lastCall, firstReturn } = describeGaps(history, trace, order);
  const at = (i: number) => history.operations[i] as KeyOperation;
  const byReturn = refusals.toSorted((a, b) => at(a).return - at(b).return);
  const gapOf = new Int32Array(history.operations.length);
  let returned = 0;
  let gap = 0;
  for (const refusal of refusals) {
    const { call, return: end, effect, before } = at(refusal);
    // A failed cas must follow every operation that returned before it was called.
    for (; at(byReturn[returned] as number).return < call; returned++)
      gap = Math.max(gap, gapOf[byReturn[returned] as number] as number);
    while ((firstReturn[gap] as number) < call) gap++;
    const chosen = effect === 'refusal' && held[gap] === before ? (nextChange[gap] as number) : gap;
    if (chosen > order.length || (lastCall[chosen] as number) > end) return undefined;
    gapOf[refusal] = chosen;
  }
  const byGap = refusals.toSorted((a, b) => (gapOf[a] as number) - (gapOf[b] as number));
  const merged: number[] = [];
  let placed = 0;
  for (let i = 0; i <= order.length; i++) {
    while (placed < byGap.length && gapOf[byGap[placed] as number] === i)
      merged.push(byGap[placed++] as number);
    if (i < order.length) merged.push(order[i] as number);
  }
  return merged;
}
