/** A ready-made model of a key/value store, which is checked like Lab 4's instead of by search. */
import {
  canonical,
  checkStore,
  type ModelOperation,
  type Plain,
  type StoreOperation,
  type StoreValue,
  type Verdict,
} from '#harness';
import { describeCall } from '../calls/call-history.ts';
import type { Call, CallModel } from './call-model.ts';

export type StoreCall =
  | { readonly op: 'get'; readonly key: Plain }
  | { readonly op: 'put'; readonly key: Plain; readonly value: Plain }
  | { readonly op: 'append'; readonly key: Plain; readonly value: string };

export type StoreModelOptions = {
  /** What `get` returns for a key that was never written. The default is null. */
  readonly missing?: Plain;
  /** Translates a call, unless the methods are `get(key)`, `put(key, value)` and `append`. */
  readonly parse?: (call: Call) => StoreCall;
};

/** Only a history with equal values needs a search. This many states take under a second. */
const MAX_STATES = 200_000;

const parseByName = ({ method, args: [key, value] }: Call): StoreCall =>
  ({ op: method, key, value }) as StoreCall;

function isStoreCall(call: StoreCall | undefined): call is StoreCall {
  if (call?.key === undefined) return false;
  if (call.op === 'put') return call.value !== undefined;
  return call.op === 'get' || (call.op === 'append' && typeof call.value === 'string');
}

/** The state is one key's value. */
export class StoreModel implements CallModel<Plain> {
  readonly initial: Plain;
  readonly #parse: (call: Call) => StoreCall;

  constructor({ missing = null, parse = parseByName }: StoreModelOptions) {
    this.initial = missing;
    this.#parse = parse;
  }

  /** @throws TypeError if the model doesn't know the call */
  #read(call: Call): StoreCall {
    const parsed = this.#parse(call);
    if (isStoreCall(parsed)) return parsed;
    throw new TypeError(
      `createStoreModel knows get(key), put(key, value) and append(key, string), but not ` +
        `${describeCall(call.method, call.args)}. Translate it with parse, or list the others ` +
        'in methods',
    );
  }

  /** Represents a value as `checkStore` needs it: as a string, or as null if it's missing. */
  #encode(value: Plain): StoreValue {
    const text = canonical(value);
    if (text === canonical(this.initial)) return null;
    return typeof value === 'string' ? value : `\0${text}`;
  }

  readonly keyOf = (call: Call): Plain => this.#read(call).key;

  isRead(call: Call): boolean {
    return this.#read(call).op === 'get';
  }

  step(state: Plain, call: Call, result: Plain | undefined): Plain | undefined {
    const parsed = this.#read(call);
    if (parsed.op === 'put') return parsed.value;
    if (parsed.op === 'append') return (this.#encode(state) ?? '') + parsed.value;
    return result === undefined || this.#encode(result) === this.#encode(state) ? state : undefined;
  }

  /** Checks the calls of one key. */
  check(operations: readonly ModelOperation<Call, Plain>[]): Verdict {
    const history = operations.map(({ input, output, ...interval }) => ({
      ...interval,
      ...this.#toCommand(this.#read(input), output),
    }));
    return checkStore(history, { budget: MAX_STATES });
  }

  #toCommand(
    call: StoreCall,
    result: Plain | undefined,
  ): Pick<StoreOperation, 'operation' | 'answer'> {
    const key = '';
    if (call.op === 'put')
      return { operation: { op: 'put', key, value: this.#encode(call.value) } };
    if (call.op === 'get') {
      const answer = result === undefined ? undefined : this.#encode(result);
      return { operation: { op: 'get', key }, answer };
    }
    // If a missing key reads as '', then appending '' to it must leave it missing.
    const hasNoEffect = call.value === '' && this.initial === '';
    return {
      operation: hasNoEffect ? { op: 'get', key } : { op: 'append', key, value: call.value },
    };
  }
}

/**
 * Creates the model of a key/value store. A read shows the order of the appends before it, so many
 * may overlap. The results of writes aren't checked.
 * @example
 *   checkLinearizable(createStoreModel({ missing: '' }));
 */
export const createStoreModel = (options: StoreModelOptions = {}): CallModel<Plain> =>
  new StoreModel(options);
