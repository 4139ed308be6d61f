import { ANY_VALUE, NULL_VALUE, type KeyHistory, type KeyOperation } from './key-history.ts';

/** Special entries in `#writers`, for a value that doesn't have exactly one writing operation. */
const NOBODY = -1;
const SEVERAL = -2;
const INITIAL = -3;
/** In `after`, marks an append whose resulting value hasn't been observed, and so has no ID. */
const UNSEEN = -2;

/** The appends whose strings have a given length, keyed by the appended string. */
type AppendGroup = {
  readonly length: number;
  readonly appends: ReadonlyMap<string, readonly number[]>;
};

/**
 * Infers the value that each operation read and wrote, provided that each observed value has only
 * one possible writer. A value is observed if an operation that definitely took effect read it.
 */
export class WriterInference {
  /** Indexed by operation: the key's value before and after it, as IDs in `history.values`. */
  readonly before: Int32Array;
  readonly after: Int32Array;
  /** 1 if the operation took effect, or 0 if it is pending and its write was never observed. */
  readonly tookEffect: Uint8Array;
  readonly #history: KeyHistory;
  readonly #writers: Int32Array; // By value ID: the operation that wrote it, ignoring appends.
  readonly #isObserved: Uint8Array;
  readonly #observed: number[] = [];
  readonly #appends: number[] = [];
  #appendGroups: readonly AppendGroup[] | undefined;

  constructor(history: KeyHistory) {
    const { operations, values } = history;
    this.#history = history;
    this.before = new Int32Array(operations.length);
    this.after = new Int32Array(operations.length);
    this.tookEffect = new Uint8Array(operations.length);
    // Each append may reveal one more value: the one that it appended to.
    this.valueCount = values.size + operations.length;
    this.#writers = new Int32Array(this.valueCount).fill(NOBODY);
    this.#writers[NULL_VALUE] = INITIAL;
    this.#isObserved = new Uint8Array(this.valueCount);
  }

  /** An exclusive upper bound on value IDs. */
  readonly valueCount: number;

  /**
   * Traces each observed value back to its writer, transitively. Returns 'yes' on success, 'no' if
   * some value has no possible writer, and 'unclear' if a value's writer can't be determined.
   */
  run(): 'yes' | 'no' | 'unclear' {
    const { operations } = this.#history;
    for (let i = 0; i < operations.length; i++) {
      const { effect, before, after, return: returnTime } = operations[i] as KeyOperation;
      const hasReturned = returnTime < Infinity;
      if (effect === 'cas-unknown' && hasReturned) return 'unclear';
      this.before[i] = before;
      this.after[i] = effect === 'append' ? UNSEEN : after;
      if (effect === 'append') this.#appends.push(i);
      else if (effect !== 'read' && effect !== 'cas-failed' && before !== after)
        this.#writers[after] = this.#writers[after] === NOBODY ? i : SEVERAL;
      if (!hasReturned) continue;
      this.tookEffect[i] = 1;
      if (effect !== 'cas-failed') this.#observe(before);
    }
    // This is a worklist: `#traceWriter` adds values to it during the loop.
    for (const value of this.#observed) {
      const status = this.#traceWriter(value);
      if (status !== 'yes') return status;
    }
    return 'yes';
  }

  #observe(value: number): void {
    if (value === ANY_VALUE || this.#isObserved[value] === 1) return;
    this.#isObserved[value] = 1;
    this.#observed.push(value);
  }

  #traceWriter(value: number): 'yes' | 'no' | 'unclear' {
    const writer = this.#writers[value] as number;
    if (writer === SEVERAL) return 'unclear';
    if (writer === NOBODY) return this.#traceAppend(value);
    if (writer === INITIAL || this.tookEffect[writer] === 1) return 'yes';
    // The writer is pending, but its value was observed, so it took effect.
    this.tookEffect[writer] = 1;
    this.#observe(this.before[writer] as number);
    return 'yes';
  }

  /** Infers the value before an append by removing its suffix, which is the operation's `after`. */
  #traceAppend(value: number): 'yes' | 'no' | 'unclear' {
    const [writer, secondWriter] = this.#findAppends(value);
    if (writer === undefined) return 'no';
    if (secondWriter !== undefined) return 'unclear';
    // A single append can't have produced two different values.
    if (this.after[writer] !== UNSEEN) return 'no';
    const { values, operations } = this.#history;
    const text = values.valueOf(value) as string;
    const suffix = values.valueOf((operations[writer] as KeyOperation).after) as string;
    const prefix = text.slice(0, text.length - suffix.length);
    // Appending to '' can't be distinguished from appending to an absent key.
    if (prefix === '' && this.#canBeEmpty()) return 'unclear';
    const before = values.idOf(prefix === '' ? null : prefix);
    this.tookEffect[writer] = 1;
    this.before[writer] = before;
    this.after[writer] = value;
    this.#observe(before);
    return 'yes';
  }

  /** Returns the appends whose string is a suffix of this value. */
  #findAppends(value: number): readonly number[] {
    const text = this.#history.values.valueOf(value);
    if (text === null || this.#appends.length === 0) return [];
    let matches: readonly number[] = [];
    // There are few distinct lengths, so a lookup per length beats comparing every string.
    for (const { length, appends } of this.#groupAppends()) {
      const group = length <= text.length && appends.get(text.slice(text.length - length));
      if (group) matches = matches.length === 0 ? group : [...matches, ...group];
    }
    return matches;
  }

  #groupAppends(): readonly AppendGroup[] {
    if (this.#appendGroups) return this.#appendGroups;
    const { values, operations } = this.#history;
    const byLength = new Map<number, Map<string, number[]>>();
    for (const i of this.#appends) {
      const suffix = values.valueOf((operations[i] as KeyOperation).after) as string;
      const bySuffix = byLength.get(suffix.length) ?? new Map<string, number[]>();
      byLength.set(suffix.length, bySuffix.set(suffix, [...(bySuffix.get(suffix) ?? []), i]));
    }
    this.#appendGroups = Array.from(byLength, ([length, appends]) => ({ length, appends }));
    return this.#appendGroups;
  }

  #canBeEmpty(): boolean {
    const { values, operations } = this.#history;
    const emptyId = values.idOf('');
    return (
      this.#writers[emptyId] !== NOBODY ||
      this.#appends.some((i) => (operations[i] as KeyOperation).after === emptyId)
    );
  }

  /**
   * Whether each observed value has only one possible writer. `run` skips this expensive check, so
   * call it before reporting a violation based on the inferred values.
   */
  hasUniqueWriters(): boolean {
    return this.#observed.every((value) => {
      const appendCount = this.#findAppends(value).length;
      return appendCount === 0 || (appendCount === 1 && this.#writers[value] === NOBODY);
    });
  }
}
