import type { StoreCommand, StoreOperation, StoreValue } from '#harness';
import { valueAfter } from './brute-force.ts';

/** Deliberately ambiguous values: some are suffixes or concatenations of others. */
const CONFUSING: readonly string[] = ['', 'a', 'b', 'ab', 'aa', 'ba'];

export type HistoryShape = {
  readonly operations: number;
  /** Which writes return the key's previous value. In Lab 4, all of them do. */
  readonly answers: 'all' | 'some' | 'none';
  readonly hasUniqueValues: boolean;
  /** An operation's typical duration. For scale, one operation takes effect per unit of time. */
  readonly duration: number;
  /** The fraction of operations with an unknown outcome. */
  readonly lost: number;
  /** The fraction of put and cas operations that delete the key. */
  readonly removals: number;
  readonly key?: string;
};

export type Draw = () => number;

/** Generates a random linearizable history. */
export function createRandomHistory(draw: Draw, shape: HistoryShape): StoreOperation[] {
  const { operations, duration, lost, key = 'x' } = shape;
  const history: StoreOperation[] = [];
  let held: StoreValue = null;
  const written: StoreValue[] = [null];
  const pick = <T>(items: readonly T[]): T => items[Math.floor(draw() * items.length)] as T;
  const createValue = (): string =>
    shape.hasUniqueValues ? `v${written.length}.` : pick(CONFUSING);
  const createCommand = (): StoreCommand => {
    const kind = draw();
    if (kind < 0.35) return { op: 'get', key };
    const value = createValue();
    const canBeNothing = draw() < shape.removals;
    if (kind < 0.55) return { op: 'put', key, value: canBeNothing ? null : value };
    if (kind < 0.75) return { op: 'append', key, value };
    const expected = draw() < 0.6 ? held : pick(written);
    return { op: 'cas', key, expected, value: canBeNothing ? null : value };
  };
  for (let i = 0; i < operations; i++) {
    const operation = createCommand();
    const call = Math.floor(i - draw() * duration);
    const common = { client: `c${i % 5}`, operation, call };
    const isLost = draw() < lost;
    // A lost request may still be executed.
    const found = held;
    if (!isLost || draw() < 0.5) held = valueAfter(held, operation);
    if (operation.op !== 'get') written.push(held);
    if (isLost) history.push({ ...common, return: Infinity });
    else {
      const end = { return: Math.ceil(i + draw() * duration) };
      const isAnswered =
        operation.op === 'get' ||
        shape.answers === 'all' ||
        (shape.answers === 'some' && draw() < 0.5);
      if (isAnswered) history.push({ ...common, ...end, answer: found });
      else if (operation.op !== 'cas' || (shape.answers === 'some' && draw() < 0.3))
        history.push({ ...common, ...end });
      else history.push({ ...common, ...end, succeeded: found === operation.expected });
    }
  }
  return history;
}

/** Corrupts a random operation to simulate a buggy store. The result may still be linearizable. */
export function corruptHistory(draw: Draw, history: readonly StoreOperation[]): StoreOperation[] {
  const pick = (): number => Math.floor(draw() * history.length);
  const at = pick();
  const one = history[at] as StoreOperation;
  if (one.return === Infinity) return [...history];
  if (draw() < 0.3) {
    // Shrink the operation to an instant, which may exclude its linearization point.
    const places = one.return - one.call;
    const call = one.call + Math.floor(draw() * (places + 1));
    return history.with(at, { ...one, call, return: call });
  }
  if (one.succeeded !== undefined) return history.with(at, { ...one, succeeded: !one.succeeded });
  if (one.answer === undefined) return [...history];
  // Return a value that another operation read or wrote, which may be stale or from the future. If
  // that operation is a get, we may instead make up a value that was never written.
  const other = history[pick()] as StoreOperation;
  const { operation } = other;
  const answer =
    other.answer !== undefined && draw() < 0.5
      ? other.answer
      : operation.op === 'get'
        ? `${one.answer ?? ''}?`
        : operation.value;
  return history.with(at, { ...one, answer });
}
