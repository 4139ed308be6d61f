import { ConfigurationSet } from './configuration-set.ts';
import { EventList, hasReturned, type TimedOperation } from './event-list.ts';

/** Returned by `step` if the operation's reply is impossible in the given state. */
export const IMPOSSIBLE = -1;

/** A sequential model whose states are integer IDs. Equal states have equal IDs. */
export interface StateMachine {
  readonly initial: number;
  /** Sorted by call time. */
  readonly operations: readonly TimedOperation[];
  /** Returns the state after the operation, or `IMPOSSIBLE`. */
  step(state: number, operation: number): number;
  /** True if the operation never changes the state. */
  isRead(operation: number): boolean;
  /** True if the two operations behave identically in every state. */
  areEquivalent(a: number, b: number): boolean;
}

/** A point to backtrack to, and the choices not yet tried from it. */
type Branch = {
  readonly state: number;
  /** How many operations had been linearized (appended to `order`) at this point. */
  readonly depth: number;
  /** The candidates for the next operation, with the most promising last. */
  readonly choices: Choice[];
};
type Choice = { readonly operation: number; readonly state: number; readonly return: number };

/**
 * A resumable backtracking search for a linearization (Wing & Gong 1993). It memoizes dead-end
 * *configurations*: a state, plus which operations are linearized (Lowe 2017).
 */
export class Search {
  readonly #machine: StateMachine;
  readonly #events: EventList;
  readonly #order: number[] = [];
  readonly #branches: Branch[] = [];
  readonly #deadEnds: ConfigurationSet;
  readonly #encoding: Int32Array; // A buffer that `#encodeConfiguration` reuses.
  #status: 'yes' | 'no' | 'unknown' = 'unknown';
  /** The number of configurations visited so far. */
  visited = 0;
  /** The latest-returning operation that the search has been waiting for, or -1. */
  #furthest = -1;

  constructor(machine: StateMachine) {
    this.#machine = machine;
    this.#events = new EventList(machine.operations);
    this.#encoding = new Int32Array(2 + Math.ceil(this.#events.slotCount / 32));
    this.#deadEnds = new ConfigurationSet(this.#encoding.length);
    this.#visit(machine.initial);
  }

  /** The linearization, as indexes into `operations`. Complete only once `run` returns 'yes'. */
  get order(): readonly number[] {
    return this.#order;
  }

  /** Once `run` returns 'no', the first operation whose return no order can get past. */
  get unexplained(): number {
    return this.#furthest;
  }

  /** Visits up to `budget` more configurations. Returns 'unknown' if the search isn't finished. */
  run(budget: number): 'yes' | 'no' | 'unknown' {
    const maxVisited = this.visited + budget;
    while (this.#status === 'unknown' && this.visited < maxVisited) {
      const branch = this.#branches.at(-1);
      if (branch === undefined) {
        this.#status = 'no';
        break;
      }
      this.#backtrack(branch.depth);
      const choice = branch.choices.pop();
      if (choice === undefined) {
        this.#deadEnds.add(this.#encodeConfiguration(branch.state));
        this.#branches.pop();
      } else {
        this.#linearize(choice.operation);
        this.#visit(choice.state);
      }
    }
    return this.#status;
  }

  #linearize(operation: number): void {
    this.#events.remove(operation);
    this.#order.push(operation);
  }

  #backtrack(depth: number): void {
    while (this.#order.length > depth) this.#events.restore(this.#order.pop() as number);
  }

  /**
   * Linearizes every read that is consistent with `state`, which is safe because reads don't change
   * the state, and lists the writes that may come next. In the event list, entries numbered below
   * `size` are calls, so the loop stops at the first return.
   */
  #visit(state: number): void {
    this.visited++;
    const { next, head, size } = this.#events;
    let choices: Choice[] = [];
    let event = next[head] as number;
    while (event < size) {
      const nextState = this.#machine.step(state, event);
      if (nextState !== IMPOSSIBLE) {
        if (this.#machine.isRead(event)) this.#linearize(event);
        else this.#addChoice(choices, event, nextState);
      }
      event = next[event] as number;
    }
    if (event === head) {
      this.#status = 'yes'; // No returns are left, so every completed operation is linearized.
      return;
    }
    this.#noteProgress(event - size);
    if (this.#deadEnds.size > 0 && this.#deadEnds.has(this.#encodeConfiguration(state))) return;
    choices = choices.filter((choice) => choice.return < Infinity || this.#isUseful(state, choice));
    if (choices.length > 1) choices.sort((a, b) => (a.return < b.return ? 1 : -1));
    this.#branches.push({ state, depth: this.#order.length, choices });
  }

  #noteProgress(awaited: number): void {
    if (awaited === this.#furthest) return;
    const { operations } = this.#machine;
    const time = (operations[awaited] as TimedOperation).return;
    const best = operations[this.#furthest]?.return ?? -Infinity;
    // The event list orders simultaneous returns by index.
    if (time > best || (time === best && awaited > this.#furthest)) this.#furthest = awaited;
  }

  /** Of two equivalent operations, only the one that returns first needs to be tried. */
  #addChoice(choices: Choice[], operation: number, state: number): void {
    const choice = {
      operation,
      state,
      return: (this.#machine.operations[operation] as TimedOperation).return,
    };
    const rivalIndex = choices.findIndex(
      (other) => other.state === state && this.#machine.areEquivalent(other.operation, operation),
    );
    if (rivalIndex < 0) choices.push(choice);
    else if (choice.return < (choices[rivalIndex] as Choice).return) choices[rivalIndex] = choice;
  }

  /**
   * Whether a pending operation P is worth linearizing now. It is if, for some candidate X, "P then
   * X" reaches a state that neither "X alone" (omitting P) nor "X then P" (postponing P) reaches.
   */
  #isUseful(state: number, { operation, state: afterP }: Choice): boolean {
    const { next, head, size } = this.#events;
    for (let event = next[head] as number; event < size; event = next[event] as number) {
      if (event === operation) continue;
      const afterBoth = this.#machine.step(afterP, event);
      if (afterBoth === IMPOSSIBLE) continue;
      const afterX = this.#machine.step(state, event);
      if (afterX === afterBoth) continue;
      if (afterX === IMPOSSIBLE || this.#machine.step(afterX, operation) !== afterBoth) return true;
      // If both are pending, break the tie by index so that they don't postpone each other.
      if (event > operation && !hasReturned(this.#machine.operations[event] as TimedOperation))
        return true;
    }
    return false;
  }

  /**
   * Encodes the current configuration: the first remaining return, the state, and a bitmask of the
   * remaining calls before that return. This determines which operations have been linearized.
   */
  #encodeConfiguration(state: number): Int32Array {
    const { next, head, size, slots } = this.#events;
    const encoding = this.#encoding.fill(0);
    let event = next[head] as number;
    for (; event < size; event = next[event] as number) {
      const slot = slots[event] as number;
      encoding[2 + (slot >>> 5)] = (encoding[2 + (slot >>> 5)] as number) | (1 << (slot & 31));
    }
    encoding[0] = event;
    encoding[1] = state;
    return encoding;
  }
}
