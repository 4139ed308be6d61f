import { ANY_VALUE, NULL_VALUE, type KeyHistory, type KeyOperation } from './key-history.ts';
import { IMPOSSIBLE, type StateMachine } from './search.ts';

/** The model of one key for the linearizability search. Its state is the current value's ID. */
export class KeyMachine implements StateMachine {
  readonly initial = NULL_VALUE;
  readonly operations: readonly KeyOperation[];
  readonly #history: KeyHistory;

  constructor(history: KeyHistory) {
    this.#history = history;
    this.operations = history.operations;
  }

  /** Returns the next state. `before` is the value read or expected, `after` the one written. */
  step(state: number, operation: number): number {
    const { effect, before, after } = this.operations[operation] as KeyOperation;
    switch (effect) {
      case 'read':
        return before === state || before === ANY_VALUE ? state : IMPOSSIBLE;
      case 'write':
        return before === state || before === ANY_VALUE ? after : IMPOSSIBLE;
      case 'append':
        return this.#history.values.append(state, after); // Here `after` is the suffix.
      case 'cas-unknown':
        return before === state ? after : state;
      case 'cas-failed':
        return before === state ? IMPOSSIBLE : state;
    }
  }

  isRead(operation: number): boolean {
    const { effect } = this.operations[operation] as KeyOperation;
    return effect === 'read' || effect === 'cas-failed';
  }

  areEquivalent(a: number, b: number): boolean {
    const x = this.operations[a] as KeyOperation;
    const y = this.operations[b] as KeyOperation;
    return x.effect === y.effect && x.before === y.before && x.after === y.after;
  }
}
