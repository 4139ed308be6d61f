import { KeyCheck } from './check-key.ts';
import { ANY_VALUE, type KeyHistory, type KeyOperation, type ValueTable } from './key-history.ts';
import { shrinkList } from './shrink-list.ts';

/** The search budget for testing one removal. If it runs out, the operations aren't removed. */
const BUDGET_PER_CHECK = 2000;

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

/**
 * Shrinks a non-linearizable history to a small subset (the core) that still isn't linearizable.
 *
 * Shrinking must not introduce a new violation. Discarding a reply is always safe. A write is
 * removed only if no remaining reply depends on it; otherwise the core would contain a read of a
 * value that was never written, and would blame the wrong operations.
 */
export function findCore({ operations, values }: KeyHistory): readonly KeyOperation[] {
  const isIllegal = (subset: readonly KeyOperation[]): boolean => {
    const check = new KeyCheck({ operations: subset, values });
    check.run(BUDGET_PER_CHECK);
    return check.status === 'no';
  };
  // First discard as many replies as possible, then the writes that no remaining reply needs.
  const constraints = new Set(
    shrinkList(operations.filter(isConstraint), (rest) => {
      const kept = new Set(rest);
      return isIllegal(operations.flatMap((op) => (kept.has(op) ? [op] : dropReply(op))));
    }),
  );
  const candidates = operations.flatMap((op) => (constraints.has(op) ? [op] : dropReply(op)));
  const isNeeded = findDependencies(candidates, values);
  const needed = new Set(candidates.filter((op) => constraints.has(op) || isNeeded(op)));
  const others = shrinkList(
    candidates.filter((op) => !needed.has(op)),
    (rest) => {
      const kept = new Set(rest);
      return isIllegal(candidates.filter((op) => needed.has(op) || kept.has(op)));
    },
  );
  const kept = new Set(others);
  return candidates.filter((op) => needed.has(op) || kept.has(op));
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
