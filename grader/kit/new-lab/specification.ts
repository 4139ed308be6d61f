/** Applies a lab's sequential model to the calls of a run. */
import type { EventOf, ModelOperation, Plain, Verdict } from '#harness';
import { CallHistory, describeCall, type RecordedCall } from '../calls/call-history.ts';
import type { Call, CallModel } from './call-model.ts';
import { searchWithinBudget } from './search-within-budget.ts';
import { StoreModel } from './store-model.ts';

export type SpecificationOptions = {
  /** The methods that the model covers. By default, it covers all of them. */
  readonly methods?: readonly string[];
  /** Splits the service into independent objects, such as keys, which each have their own state. */
  readonly keyOf?: (call: Call) => Plain | undefined;
  /** Whether a result means that the call may or may not take effect, as after a timeout. */
  readonly isUnknown?: (result: Plain) => boolean;
};

const toCall = ({ node, method, args }: Call): Call => ({ node, method, args });

/** In `mayWait`, this stands for the moment at which the call couldn't take effect. */
const WAITING: Call = { node: '', method: '', args: [] };

type Decision = Exclude<Verdict, { status: 'unknown' }>;

export class Specification {
  readonly #ruleId: string;
  readonly #model: CallModel<Plain>;
  readonly #options: SpecificationOptions;

  constructor(ruleId: string, model: CallModel<Plain>, options: SpecificationOptions) {
    this.#ruleId = ruleId;
    this.#model = model;
    this.#options = model instanceof StoreModel ? { ...options, keyOf: model.keyOf } : options;
  }

  get coversAll(): boolean {
    return this.#options.methods === undefined;
  }

  covers(method: string): boolean {
    return this.#options.methods?.includes(method) ?? true;
  }

  /** Creates a history that groups calls by key. Pass it only the events of covered methods. */
  createHistory(): CallHistory {
    return new CallHistory((asked) => JSON.stringify(this.#options.keyOf?.(toCall(asked))));
  }

  /** Whether a call can't take effect in the initial state, as when it releases a free lock. */
  hasPrecondition(call: Call): boolean {
    return this.covers(call.method) && this.#isBlocked(this.#model.initial, toCall(call));
  }

  /** @throws Error if the search gives up */
  check(calls: readonly RecordedCall[]): Decision {
    return this.#decide(calls.map((call) => this.#toOperation(call)));
  }

  /** Returns the state after some valid order of these calls, if there is one. */
  findState(calls: readonly RecordedCall[]): Plain | undefined {
    const operations = calls.map((call) => this.#toOperation(call));
    const verdict = this.#search(operations);
    if (verdict.status !== 'yes') return undefined;
    let state: Plain | undefined = this.#model.initial;
    for (const { input, output } of verdict.order.flatMap((i) => operations[i] ?? []))
      if (state !== undefined) state = this.#model.step(state, input, output);
    return state;
  }

  /** Whether the model says that a call never changes the state. */
  isRead(call: Call): boolean {
    return this.#model.isRead?.(toCall(call)) ?? false;
  }

  /**
   * Whether the model may have kept a call from taking effect at some moment after the event with
   * the sequence number `since`, for example because a lock was held.
   * @throws Error if the search gives up
   */
  mayWait(asked: EventOf<'invoke'>, others: readonly RecordedCall[], since: number): boolean {
    if (this.#model instanceof StoreModel) return false;
    const moment = { client: '', input: WAITING, call: since + 0.5, return: Number.MAX_VALUE };
    const operations = [...others.map((call) => this.#toOperation(call)), moment];
    return this.#decide(operations, toCall(asked)).status === 'yes';
  }

  #decide(operations: readonly ModelOperation<Call, Plain>[], waiting?: Call): Decision {
    const verdict = this.#search(operations, waiting);
    if (verdict.status !== 'unknown') return verdict;
    const advice =
      this.#model instanceof StoreModel
        ? 'Give each write its own value, so that none ends with another'
        : 'Make fewer calls at once, read between overlapping writes, or split the history with ' +
          'keyOf. For a key/value store, use createStoreModel';
    const count = operations.filter(({ input }) => input !== WAITING).length;
    throw new Error(
      `the rule ${this.#ruleId} gave up on ${count} calls, which have too many possible orders. ` +
        advice,
    );
  }

  #isBlocked(state: Plain, call: Call): boolean {
    return this.#model.step(state, call, undefined) === undefined;
  }

  #toOperation({ asked, answered, begin, end }: RecordedCall): ModelOperation<Call, Plain> {
    const operation = { client: asked.node, input: toCall(asked), call: begin };
    return answered && !this.#options.isUnknown?.(answered.value)
      ? { ...operation, output: answered.value, return: end }
      : { ...operation, return: Infinity };
  }

  #search(operations: readonly ModelOperation<Call, Plain>[], waiting?: Call): Verdict {
    const model = this.#model;
    if (model instanceof StoreModel) return model.check(operations);
    const step = (state: Plain, call: Call, result: Plain | undefined): Plain | undefined => {
      if (waiting && call === WAITING) return this.#isBlocked(state, waiting) ? state : undefined;
      return this.#step(state, call, result);
    };
    const isRead = (call: Call): boolean => call !== WAITING && (model.isRead?.(call) ?? false);
    return searchWithinBudget({ initial: model.initial, step, isRead }, operations);
  }

  /** @throws Error if the model forgets about pending calls, which would fail correct programs */
  #step(state: Plain, call: Call, result: Plain | undefined): Plain | undefined {
    const next = this.#model.step(state, call, result);
    if (next === undefined || result === undefined || !this.#isBlocked(state, call)) return next;
    throw new Error(
      `the model's step accepts a result of ${describeCall(call.method, call.args)}, but not ` +
        'the result undefined, which stands for any result of a call that has not returned',
    );
  }
}
