/** Applies a lab's sequential model to the calls of a run. */
import {
  checkModel,
  type EventOf,
  type Model,
  type ModelOperation,
  type NodeId,
  type Plain,
  type Verdict,
} from '#harness';
import { CallHistory, describeCall, type RecordedCall } from '../calls/call-history.ts';

/** A call to a node, which is a model's input. */
export type Call = {
  readonly node: NodeId;
  readonly method: string;
  readonly args: readonly Plain[];
};

/** What a service does when its calls run one at a time. */
export type CallModel<State extends Plain> = Model<State, Call, Plain>;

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

export class Specification {
  readonly #model: CallModel<Plain>;
  readonly #options: SpecificationOptions;

  constructor(model: CallModel<Plain>, options: SpecificationOptions) {
    this.#model = model;
    this.#options = options;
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

  check(calls: readonly RecordedCall[]): Verdict {
    return this.#search(calls.map((call) => this.#toOperation(call)));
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
   */
  mayWait(asked: EventOf<'invoke'>, others: readonly RecordedCall[], since: number): boolean {
    const moment = { client: '', input: WAITING, call: since + 0.5, return: Number.MAX_VALUE };
    const operations = [...others.map((call) => this.#toOperation(call)), moment];
    return this.#search(operations, toCall(asked)).status !== 'no';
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
    const step = (state: Plain, call: Call, result: Plain | undefined): Plain | undefined => {
      if (waiting && call === WAITING) return this.#isBlocked(state, waiting) ? state : undefined;
      return this.#step(state, call, result);
    };
    const isRead = (call: Call): boolean => call !== WAITING && (model.isRead?.(call) ?? false);
    return checkModel({ initial: model.initial, step, isRead }, operations);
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
