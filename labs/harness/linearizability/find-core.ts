import { KeyCheck } from './check-key.ts';
import { ANYTHING, type KeyHistory, type KeyOperation, type ValueTable } from './key-history.ts';
import { shrinkList } from './shrink-list.ts';

/** The search budget per shrinking attempt. If it runs out, the operations stay in the core. */
const BUDGET_PER_CHECK = 2000;

/** Whether the operation's reply constrains the value that the key held. */
export function hasDemand({ effect, found, return: end }: KeyOperation): boolean {
  if (effect === 'maybe' || effect === 'refusal') return end < Infinity;
  return found !== ANYTHING && end < Infinity;
}

/** Discards an operation's reply, keeping only its write, if it has one. */
function forgetAnswer(operation: KeyOperation): KeyOperation[] {
  if (operation.effect === 'write') return [{ ...operation, found: ANYTHING }];
  return operation.effect === 'read' || operation.effect === 'refusal' ? [] : [operation];
}

/**
 * Shrinks a non-linearizable history to a small subset (the core) that still isn't linearizable.
 *
 * Shrinking must not introduce a new violation. Discarding a reply is always safe. A write is
 * removed only if no remaining reply depends on it; otherwise the core would contain a read of a
 * value that was never written, and would blame the wrong operations.
 */
export function findCore({ operations, values }: KeyHistory): readonly KeyOperation[] {
  const isIllegal = (part: readonly KeyOperation[]): boolean => {
    const check = new KeyCheck({ operations: part, values });
    check.run(BUDGET_PER_CHECK);
    return check.status === 'no';
  };
  const demands = new Set(
    shrinkList(operations.filter(hasDemand), (rest) => {
      const kept = new Set(rest);
      return isIllegal(operations.flatMap((one) => (kept.has(one) ? [one] : forgetAnswer(one))));
    }),
  );
  const candidates = operations.flatMap((one) => (demands.has(one) ? [one] : forgetAnswer(one)));
  const isNeeded = findDependencies(candidates, values);
  const needed = new Set(candidates.filter((one) => demands.has(one) || isNeeded(one)));
  const others = shrinkList(
    candidates.filter((one) => !needed.has(one)),
    (rest) => {
      const kept = new Set(rest);
      return isIllegal(candidates.filter((one) => needed.has(one) || kept.has(one)));
    },
  );
  const kept = new Set(others);
  return candidates.filter((one) => needed.has(one) || kept.has(one));
}

/** Returns a predicate for whether any reply depends on a given write. */
function findDependencies(
  operations: readonly KeyOperation[],
  values: ValueTable,
): (write: KeyOperation) => boolean {
  const demanding = operations.filter(hasDemand);
  // A failed cas may depend on any write.
  if (demanding.some(({ effect }) => effect === 'refusal' || effect === 'maybe')) return () => true;
  const hasAppends = operations.some(({ effect }) => effect === 'append');
  const found = new Set(demanding.map((one) => one.found));
  const isNeeded = ({ effect, left }: KeyOperation): boolean => {
    if (!hasAppends) return found.has(left);
    const text = values.valueOf(left);
    // The observed value may include later appends.
    return [...found].some((value) => {
      const whole = values.valueOf(value);
      if (effect === 'append') return whole?.includes(text as string) ?? false;
      return text === null || (whole?.startsWith(text) ?? false);
    });
  };
  // A cas with an unknown outcome that wrote a needed value also needs the value it expected.
  const unknown = operations.filter(({ effect }) => effect === 'maybe');
  for (let size = -1; size !== found.size;) {
    size = found.size;
    for (const one of unknown) if (isNeeded(one)) found.add(one.found);
  }
  return isNeeded;
}
