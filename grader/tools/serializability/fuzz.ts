import {
  createRandom,
  TransactionChecker,
  type Transaction,
  type TransactionError,
} from '#harness';
import { hasSerialOrder } from './brute-force.ts';
import { createTransactions, corruptTransactions } from './random-history.ts';

/** Feeds a history's calls and returns to the checker in time order. */
export function checkTransactions(history: readonly Transaction[]): TransactionError | undefined {
  const checker = new TransactionChecker();
  const known = new Map<Transaction, Transaction>();
  const events = history.flatMap((one) => [
    { at: one.call, one, isCall: true },
    ...(one.answers ? [{ at: one.return, one, isCall: false }] : []),
  ]);
  for (const { one, isCall } of events.toSorted((a, b) => a.at - b.at)) {
    const { client, operations, answers = [] } = one;
    const called = known.get(one);
    if (isCall) known.set(one, checker.call(client, operations));
    const error = called && checker.answer(called, answers);
    if (error) return error;
  }
  return undefined;
}

export type TransactionFuzzResult = {
  readonly compared: number;
  readonly serializable: number;
  /** A history on which the checker and brute force disagree. */
  readonly mismatch?: readonly Transaction[];
};

/** Compares the checker with brute force on random histories, stopping at the first mismatch. */
export function fuzzTransactionChecker(seed: string, histories: number): TransactionFuzzResult {
  const draw = createRandom(seed, 'serializability');
  let serializable = 0;
  for (let compared = 1; compared <= histories; compared++) {
    const correct = createTransactions(draw, 2 + Math.floor(draw() * 5));
    const history = draw() < 0.7 ? corruptTransactions(draw, correct) : correct;
    const isSerializable = hasSerialOrder(history);
    if (isSerializable !== (checkTransactions(history) === undefined))
      return { compared, serializable, mismatch: history };
    if (isSerializable) serializable++;
  }
  return { compared: histories, serializable };
}
