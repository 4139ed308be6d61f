/** A format-independent representation of a history file, and the options for interpreting it. */
import { compareNumber, isSafeNumber, splitNumber } from 'lossless-json';
import type { StoreCommand, StoreOperation, StoreValue } from '#harness';

/** The file isn't a valid history. The message is printed after "FILE is not a history:". */
export class HistoryError extends Error {}

/** A key or value, or null if absent. The number 1 and the string "1" differ only in `kind`. */
export type Value = { readonly text: string; readonly kind: 'text' | 'number' | 'other' } | null;

/**
 * The supported data models. `register` treats only null as a missing value, while `kv` also treats
 * the empty string as missing.
 */
export const MODELS = ['register', 'kv'] as const;
export type HistoryModel = (typeof MODELS)[number];

/** Times are strings, since they may not fit in a double. A null `return` means no response. */
export type Interval = { readonly call: string; readonly return: string | null };

export type RecordedOperation = Interval & {
  /** The operation's index in a JSON history, or its line number in other formats. */
  readonly place: number;
  readonly client: string;
  readonly key: Value;
  /** The original timestamps. Set if `call` and `return` hold positions in the file instead. */
  readonly times?: Interval;
} & (
    | { readonly op: 'get' | 'put'; readonly value: Value }
    | { readonly op: 'append'; readonly value: NonNullable<Value> }
    | {
        readonly op: 'cas';
        readonly expected: Value;
        readonly value: Value;
        readonly succeeded: boolean | undefined;
      }
  );

export type RecordedHistory = {
  readonly format: 'json' | 'jepsen';
  readonly name?: string | undefined;
  readonly model?: HistoryModel | undefined;
  readonly isLinearizable?: boolean | undefined;
  readonly operations: readonly RecordedOperation[];
  /** Whether the events' timestamps disagree with their order in the file. */
  readonly hasOtherTimeOrder?: boolean;
};

/** Converts a number to a canonical string without losing precision. */
export function readNumber(written: string): NonNullable<Value> {
  if (isSafeNumber(written)) return { text: String(Number(written)), kind: 'number' };
  const { sign, digits, exponent } = splitNumber(written);
  const isWhole = exponent >= digits.length - 1 && exponent < 100;
  const text = isWhole ? digits.padEnd(exponent + 1, '0') : `0.${digits}e${exponent + 1}`;
  return { text: sign + text, kind: 'number' };
}

/** Options for interpreting a history, since the file itself can be ambiguous. */
export type Reading = {
  readonly model: HistoryModel;
  /** The initial value of every key. */
  readonly initial: Value;
  /** Whether the number 1 differs from the string "1". */
  readonly keepsKinds?: boolean;
  readonly usesTimes?: boolean;
};

/**
 * Returns a function that converts a timestamp to a number. If any timestamp would lose precision,
 * they are all replaced by their rank in sorted order, since only the order matters.
 */
function createClock(intervals: readonly Interval[]): (time: string) => number {
  const times = intervals.flatMap((one) => [one.call, one.return ?? one.call]);
  if (times.every((time) => isSafeNumber(time))) return Number;
  const ranks = new Map<string, number>();
  const sorted = times.toSorted(compareNumber);
  let rank = 0;
  for (const [i, time] of sorted.entries()) {
    if (compareNumber(time, sorted[i - 1] ?? time) !== 0) rank++;
    ranks.set(time, rank);
  }
  return (time) => ranks.get(time) ?? 0;
}

function toText(value: Value, { model, keepsKinds }: Reading): StoreValue {
  if (value === null || (value.text === '' && model === 'kv')) return null;
  return keepsKinds && value.kind !== 'text' ? `\0${value.text}` : value.text;
}

function toCommand(one: RecordedOperation, reading: Reading): StoreCommand {
  const [key, value] = [toText(one.key, reading) ?? '', toText(one.value, reading)];
  if (one.op === 'cas') return { op: 'cas', key, expected: toText(one.expected, reading), value };
  if (one.op === 'put') return { op: 'put', key, value };
  // In the `kv` model, appending '' is a no-op, so treat it as a read with an unknown result.
  return one.op === 'append' && value !== null ? { op: 'append', key, value } : { op: 'get', key };
}

/** Converts the operations for the checker, in file order, then adds writes for initial values. */
export function applyReading({ operations }: RecordedHistory, reading: Reading): StoreOperation[] {
  const intervals = operations.map((one) => (reading.usesTimes && one.times) || one);
  const readTime = createClock(intervals);
  const all = operations.map((one, i): StoreOperation => {
    const { call, return: end } = intervals[i] ?? one;
    return {
      client: one.client,
      call: readTime(call),
      return: end === null ? Infinity : readTime(end),
      operation: toCommand(one, reading),
      answer: one.op === 'get' && end !== null ? toText(one.value, reading) : undefined,
      succeeded: one.op === 'cas' && end !== null ? one.succeeded : undefined,
    };
  });
  const value = toText(reading.initial, reading);
  if (value === null) return all;
  const before = all.reduce((first, { call }) => Math.min(first, call), 0) - 1;
  const keys = new Set(all.map(({ operation }) => operation.key));
  const setUp = (key: string): StoreOperation => ({
    client: 'the setup',
    call: before,
    return: before,
    operation: { op: 'put', key, value },
  });
  return [...all, ...Array.from(keys, setUp)];
}
