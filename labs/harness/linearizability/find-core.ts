import { KeyCheck } from './check-key.ts';
import { ANY_VALUE, type KeyHistory, type KeyOperation, type ValueTable } from './key-history.ts';
import { shrinkList } from './shrink-list.ts';

/** A small set of operations that isn't linearizable, and the one whose reply shows that. */
export type Core = {
  readonly operations: readonly KeyOperation[];
  readonly unexplained: KeyOperation;
};

/** The limit on all trials together, in operations read and search states visited. */
const TOTAL_BUDGET = 1_000_000;
/** The search states that any one trial may visit, however easy the violation was to confirm. */
const MIN_TRIAL_BUDGET = 2000;
/** How many replies the first window has. Each further window has four times as many. */
const FIRST_WINDOW = 32;
/** A core that still has more replies than this is described by just one of them. */
export const MAX_DESCRIBED_REPLIES = 8;

/** Whether the operation's reply constrains the value that the key held. */
export function isConstraint({ effect, before, return: returnedAt }: KeyOperation): boolean {
  if (effect === 'cas-unknown' || effect === 'cas-failed') return returnedAt < Infinity;
  return before !== ANY_VALUE && returnedAt < Infinity;
}

/** Discards an operation's reply, keeping only its write, if it has one. */
function dropReply(operation: KeyOperation): KeyOperation[] {
  if (operation.effect === 'write') return [{ ...operation, before: ANY_VALUE }];
  return operation.effect === 'read' || operation.effect === 'cas-failed' ? [] : [operation];
}

/** Discards every reply except those in `replies`. */
function keepReplies(
  operations: readonly KeyOperation[],
  replies: readonly KeyOperation[],
): KeyOperation[] {
  const kept = new Set(replies);
  return operations.flatMap((op) => (kept.has(op) ? [op] : dropReply(op)));
}

/** Tests parts of a history within one total budget. An undecided trial counts as linearizable. */
class Trials {
  readonly #values: ValueTable;
  #left = TOTAL_BUDGET;
  /** The number of search states that the latest trial visited. */
  lastCost = 0;

  constructor(values: ValueTable) {
    this.#values = values;
  }

  readonly isSpent = (): boolean => this.#left <= 0;

  isIllegal(operations: readonly KeyOperation[], maxStates = this.#left): boolean {
    const check = new KeyCheck({ operations, values: this.#values });
    this.lastCost = check.run(maxStates);
    this.#left -= operations.length + this.lastCost;
    return check.status === 'no';
  }
}

/** The part of a history that can affect some of its replies. */
type Window = {
  readonly operations: readonly KeyOperation[];
  /** The last write that finished before these replies' calls. It hides all earlier writes. */
  readonly barrier: KeyOperation | undefined;
};

function selectWindow(all: readonly KeyOperation[], replies: readonly KeyOperation[]): Window {
  const start = replies.reduce((time, { call }) => Math.min(time, call), Infinity);
  const end = replies.reduce((time, op) => Math.max(time, op.return), -Infinity);
  const barrier = all.findLast((op) => op.effect === 'write' && op.return < start);
  const inside = all.filter((op) => op.call <= end && op.return >= (barrier?.call ?? -Infinity));
  return { operations: keepReplies(inside, replies), barrier };
}

/** Finds the first reply that can't be explained, by bisection. Use it only if no search ran. */
function findUnexplained({ operations, values }: KeyHistory): KeyOperation {
  const replies = operations.filter(isConstraint).toSorted((a, b) => a.return - b.return);
  const trials = new Trials(values);
  let legalCount = 0;
  let illegalCount = replies.length;
  while (illegalCount - legalCount > 1) {
    const count = Math.floor((legalCount + illegalCount) / 2);
    const window = selectWindow(operations, replies.slice(0, count));
    if (trials.isIllegal(window.operations, MIN_TRIAL_BUDGET)) illegalCount = count;
    else legalCount = count;
  }
  return replies[illegalCount - 1] as KeyOperation;
}

/** Widens a window that ends with `unexplained` until it isn't linearizable. */
function findIllegalWindow(
  operations: readonly KeyOperation[],
  unexplained: KeyOperation,
  trials: Trials,
): Window {
  const replies = operations
    .filter((op) => isConstraint(op) && op.call <= unexplained.return)
    .toSorted((a, b) => a.return - b.return);
  for (let count = FIRST_WINDOW; !trials.isSpent(); count *= 4) {
    const window = selectWindow(operations, replies.slice(-count));
    if (trials.isIllegal(window.operations)) return window;
    if (count >= replies.length) break;
  }
  return selectWindow(operations, replies);
}

/**
 * Without the writes outside its window, a core could show a value as never written. So for each
 * value that `replies` observed, this finds the nearest write before the window and after it.
 */
function findOutsideWrites(
  { operations, values }: KeyHistory,
  window: Window,
  replies: readonly KeyOperation[],
): KeyOperation[] {
  const inside = new Set(window.operations.map(({ index }) => index));
  const outside = operations.filter(({ index }) => !inside.has(index)).flatMap(dropReply);
  const readers = replies.filter(({ effect }) => effect === 'read' || effect === 'write');
  const writes = operations.flatMap(dropReply).filter((op) => !isConstraint(op));
  const observed = outside.filter(findDependencies([...readers, ...writes], values));

  const isEarlier = (op: KeyOperation): boolean => op.return < (window.barrier?.call ?? -Infinity);
  const listLast = (ops: readonly KeyOperation[]): KeyOperation[] => [
    ...new Map(ops.map((op) => [op.after, op])).values(),
  ];
  const earlier = listLast(observed.filter(isEarlier));
  const later = listLast(observed.filter((op) => !isEarlier(op)).toReversed());
  // Only the barrier shows that the earlier writes were overwritten.
  const barrier = window.barrier && earlier.length > 0 ? dropReply(window.barrier) : [];
  return [...earlier, ...barrier, ...later];
}

/**
 * Shrinks a non-linearizable history to a small subset (the core) that still isn't linearizable.
 * It starts from a window around the first reply that can't be explained, so that the cost of a
 * trial doesn't grow with the history. If the budget runs out, the core is just larger.
 *
 * Shrinking must not introduce a new violation. Discarding a reply is always safe. A write is
 * removed only if no remaining reply depends on it; otherwise the core would contain a read of a
 * value that was never written, and would blame the wrong operations.
 */
export function findCore({ history, unexplained = findUnexplained(history) }: KeyCheck): Core {
  const trials = new Trials(history.values);
  const window = findIllegalWindow(history.operations, unexplained, trials);
  const maxStates = MIN_TRIAL_BUDGET + 2 * trials.lastCost;

  // First discard as many replies as possible.
  const replies = shrinkList(
    window.operations.filter(isConstraint),
    (rest) => trials.isIllegal(keepReplies(window.operations, rest), maxStates),
    trials.isSpent,
  );
  const candidates = keepReplies(window.operations, replies);
  const last = replies.toSorted((a, b) => a.return - b.return).at(-1) ?? unexplained;
  const blamed = replies.includes(unexplained) ? unexplained : last;
  if (trials.isSpent() && replies.length > MAX_DESCRIBED_REPLIES)
    return { operations: candidates, unexplained: blamed };

  // Then discard the writes that no remaining reply needs.
  const outside = findOutsideWrites(history, window, replies);
  const all = [...new Map([...outside, ...candidates].map((op) => [op.index, op])).values()];
  all.sort((a, b) => a.call - b.call || a.index - b.index);
  const isObserved = findDependencies(all, history.values);
  const pinned = new Set([...replies, ...outside].map(({ index }) => index));
  const needed = new Set(all.filter((op) => pinned.has(op.index) || isObserved(op)));
  const addNeeded = (others: readonly KeyOperation[]): KeyOperation[] => {
    const kept = new Set(others);
    return all.filter((op) => needed.has(op) || kept.has(op));
  };
  const others = shrinkList(
    all.filter((op) => !needed.has(op)),
    (rest) => trials.isIllegal(addNeeded(rest), maxStates),
    trials.isSpent,
  );
  return { operations: addNeeded(others), unexplained: blamed };
}

/** Returns a predicate for whether any reply depends on a given write. */
function findDependencies(
  operations: readonly KeyOperation[],
  values: ValueTable,
): (write: KeyOperation) => boolean {
  const replies = operations.filter(isConstraint);
  // A compare-and-swap (cas) that failed, or may have failed, can depend on any write.
  if (replies.some(({ effect }) => effect === 'cas-failed' || effect === 'cas-unknown'))
    return () => true;
  const hasAppends = operations.some(({ effect }) => effect === 'append');
  const observed = new Set(replies.map((op) => op.before));
  const isNeeded = ({ effect, after }: KeyOperation): boolean => {
    if (!hasAppends) return observed.has(after);
    const text = values.valueOf(after);
    // The observed value may include later appends.
    return [...observed].some((value) => {
      const observedText = values.valueOf(value);
      if (effect === 'append') return observedText?.includes(text as string) ?? false;
      return text === null || (observedText?.startsWith(text) ?? false);
    });
  };
  // A cas with an unknown outcome that wrote a needed value also needs the value it expected.
  const uncertain = operations.filter(({ effect }) => effect === 'cas-unknown');
  for (let size = -1; size !== observed.size;) {
    size = observed.size;
    for (const op of uncertain) if (isNeeded(op)) observed.add(op.before);
  }
  return isNeeded;
}
