import type { StoreValue, Transaction, TransactionCommand } from '#harness';

export type Draw = () => number;

const KEYS = ['a', 'b', 'c'];

function createOperations(
  draw: Draw,
  store: ReadonlyMap<string, StoreValue>,
  createValue: () => string,
): TransactionCommand[] {
  const keys = KEYS.filter(() => draw() < 0.6);
  const isGuess = draw() < 0.15;
  return (keys.length > 0 ? keys : ['a']).map((key) =>
    draw() < 0.5
      ? { op: 'get', key }
      : {
          op: 'cas',
          key,
          expected: isGuess ? null : (store.get(key) ?? null),
          value: createValue(),
        },
  );
}

/** Generates a strictly serializable history. Transactions overlap, and some never return. */
export function createTransactions(draw: Draw, count: number): Transaction[] {
  const store = new Map<string, StoreValue>();
  let values = 0;
  return Array.from({ length: count }, (_, i) => {
    const operations = createOperations(draw, store, () => `v${++values}`);
    const answers = operations.map(({ key }) => store.get(key) ?? null);
    const isAnswered = draw() < 0.85;
    const isLost = !isAnswered && draw() < 0.5;
    const isMet = operations.every((one, at) => one.op === 'get' || one.expected === answers[at]);
    for (const one of operations)
      if (one.op === 'cas' && isMet && !isLost) store.set(one.key, one.value);
    return {
      client: `c${i}`,
      operations,
      call: i - draw() * 2.5,
      return: isAnswered ? i + draw() * 2.5 : Infinity,
      answers: isAnswered ? answers : undefined,
    };
  });
}

/** Replaces one result at random, to simulate a buggy store. */
export function corruptTransactions(
  draw: Draw,
  history: readonly Transaction[],
): readonly Transaction[] {
  const pick = <T>(items: readonly T[]): T => items[Math.floor(draw() * items.length)] as T;
  const damaged = pick(history);
  const { operations, answers } = damaged;
  if (!answers) return history;
  const { key } = pick(operations);
  const values = history.flatMap((one) =>
    one.operations.flatMap((other) =>
      other.op === 'cas' && other.key === key ? [other.value] : [],
    ),
  );
  const value = pick([null, ...values]);
  const changed = answers.map((answer, i) => (operations[i]?.key === key ? value : answer));
  return history.with(history.indexOf(damaged), { ...damaged, answers: changed });
}
