import type { StoreValue, Transaction } from '#harness';

type Store = ReadonlyMap<string, StoreValue>;

/** Returns the store after a transaction, or undefined if its results contradict the store. */
function execute(store: Store, { operations, answers }: Transaction): Store | undefined {
  const found = operations.map(({ key }) => store.get(key) ?? null);
  if (answers && found.some((value, i) => value !== answers[i])) return undefined;
  const isMet = operations.every((one, i) => one.op === 'get' || one.expected === found[i]);
  if (!isMet) return store;
  const written = operations.flatMap((one) =>
    one.op === 'cas' ? [[one.key, one.value] as const] : [],
  );
  return new Map([...store, ...written]);
}

/**
 * Tries every order that is consistent with real time. This implements the definition of strict
 * serializability directly, as a test oracle for the checker. It is practical only for a few
 * transactions.
 */
export function hasSerialOrder(history: readonly Transaction[]): boolean {
  const search = (store: Store, left: readonly Transaction[]): boolean => {
    const firstReturn = Math.min(...left.map((one) => one.return));
    // The remaining transactions never returned, so they need not have taken effect.
    if (firstReturn === Infinity) return true;
    return left.some((one) => {
      const next = one.call < firstReturn ? execute(store, one) : undefined;
      return (
        next !== undefined &&
        search(
          next,
          left.filter((other) => other !== one),
        )
      );
    });
  };
  return search(new Map(), history);
}
