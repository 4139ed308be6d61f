/** The value of a key. `null` means that the key is absent, which is different from ''. */
export type StoreValue = string | null;

export type StoreCommand =
  | { readonly op: 'get'; readonly key: string }
  /** null removes the key. */
  | { readonly op: 'put'; readonly key: string; readonly value: StoreValue }
  /** Appending to an absent key is like appending to ''. */
  | { readonly op: 'append'; readonly key: string; readonly value: string }
  /** Compare-and-swap: writes `value` if the key's current value is `expected`. */
  | {
      readonly op: 'cas';
      readonly key: string;
      readonly expected: StoreValue;
      readonly value: StoreValue;
    };

/** An operation takes effect at a single point between its call and its return, inclusive. */
type Interval = {
  readonly client: string;
  /** The logical time of the call. An operation that returns at this time overlaps this one. */
  readonly call: number;
  /** Infinity if the operation is pending: it may take effect any time after its call, or never. */
  readonly return: number;
};

/** One operation on a key/value store. A register is a store with one key. */
export type StoreOperation = Interval & {
  readonly operation: StoreCommand;
  /** The key's value before the operation, or undefined if the store didn't report it. */
  readonly answer?: StoreValue | undefined;
  /** Whether a cas succeeded, for stores that report this instead of `answer`. */
  readonly succeeded?: boolean | undefined;
};

/** One operation on an object that is specified by a `Model`. */
export type ModelOperation<Input, Output> = Interval & {
  readonly input: Input;
  /** Undefined if the result is unknown. */
  readonly output?: Output | undefined;
};

/** The result of a check. It refers to operations by their indexes in the history. */
export type Verdict =
  | {
      readonly status: 'yes';
      /** A valid linearization. It omits pending operations that it doesn't need. */
      readonly order: readonly number[];
    }
  | {
      readonly status: 'no';
      /** A one-sentence explanation that names the clients involved. */
      readonly reason: string;
      /** The smallest non-linearizable subset of operations that was found. */
      readonly core: readonly number[];
      /**
       * The operations in `core` that matter only for what they wrote. Diagrams shouldn't show the
       * values that they read, because the writes of those values aren't in the core.
       */
      readonly blind: readonly number[];
      /** The operation in `core` whose result can't be explained. Only `checkStore` sets it. */
      readonly unexplained?: number;
    }
  /** The search ran out of budget. Don't treat this as a pass. */
  | { readonly status: 'unknown' };

export type CheckOptions = {
  /** The maximum number of states that the search may visit, across all keys. */
  readonly budget?: number;
};

export const DEFAULT_BUDGET = 1_000_000;
