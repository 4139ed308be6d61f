import type { StoreCommand, StoreOperation, StoreValue } from '#harness';

/** Returns the key's value after the operation, or undefined if its result contradicts `found`. */
export function execute(found: StoreValue, one: StoreOperation): StoreValue | undefined {
  const { operation, answer, succeeded } = one;
  if (answer !== undefined && answer !== found) return undefined;
  if (operation.op === 'cas' && answer === undefined && succeeded !== undefined) {
    if (succeeded !== (found === operation.expected)) return undefined;
  }
  return valueAfter(found, operation);
}

/** Returns a key's value after a command, given its previous value `found`. */
export function valueAfter(found: StoreValue, command: StoreCommand): StoreValue {
  if (command.op === 'get') return found;
  if (command.op === 'append') return `${found ?? ''}${command.value}`;
  return command.op === 'put' || found === command.expected ? command.value : found;
}

/**
 * Tries every order that is consistent with real time. This implements the definition of
 * linearizability directly, as a test oracle for the checker. It supports one key and at most 30
 * operations.
 */
export function hasOrder(history: readonly StoreOperation[]): boolean {
  const required = history.reduce(
    (set, one, i) => (one.return < Infinity ? set | (1 << i) : set),
    0,
  );
  const earlier = history.map(({ call }) =>
    history.reduce((set, one, i) => (one.return < call ? set | (1 << i) : set), 0),
  );
  const search = (placed: number, value: StoreValue): boolean => {
    if ((required & ~placed) === 0) return true;
    for (let i = 0; i < history.length; i++) {
      if (placed & (1 << i) || (earlier[i] as number) & ~placed) continue;
      const next = execute(value, history[i] as StoreOperation);
      if (next !== undefined && search(placed | (1 << i), next)) return true;
    }
    return false;
  };
  return search(0, null);
}

/** Returns an error message if `order` isn't a valid linearization of the history. */
export function findOrderError(
  history: readonly StoreOperation[],
  order: readonly number[],
): string | undefined {
  const missing = history.findIndex((one, i) => one.return < Infinity && !order.includes(i));
  if (missing >= 0) return `operation ${missing} is missing`;
  if (new Set(order).size < order.length) return 'an operation stands twice';
  const values = new Map<string, StoreValue>();
  let latestCall = -Infinity;
  for (const index of order) {
    const one = history[index] as StoreOperation;
    const { key } = one.operation;
    if (one.return < latestCall) return `operation ${index} returned before an earlier was called`;
    latestCall = Math.max(latestCall, one.call);
    const next = execute(values.get(key) ?? null, one);
    if (next === undefined) return `operation ${index} cannot have had its answer`;
    values.set(key, next);
  }
  return undefined;
}
