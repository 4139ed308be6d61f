import { ANYTHING, NOTHING, type KeyHistory, type KeyOperation } from './key-history.ts';
import { REFUSED, type StateMachine } from './search.ts';

/** The state machine of a single key. The state is the ID of the key's current value. */
export class KeyMachine implements StateMachine {
  readonly initial = NOTHING;
  readonly operations: readonly KeyOperation[];
  readonly #history: KeyHistory;

  constructor(history: KeyHistory) {
    this.#history = history;
    this.operations = history.operations;
  }

  step(state: number, operation: number): number {
    const { effect, before, after } = this.operations[operation] as KeyOperation;
    switch (effect) {
      case 'read':
        return before === state || before === ANYTHING ? state : REFUSED;
      case 'write':
        return before === state || before === ANYTHING ? after : REFUSED;
      case 'append':
        return this.#history.values.append(state, after);
      case 'maybe':
        return before === state ? after : state;
      case 'refusal':
        return before === state ? REFUSED : state;
    }
  }

  isRead(operation: number): boolean {
    const { effect } = this.operations[operation] as KeyOperation;
    return effect === 'read' || effect === 'refusal';
  }

  areEquivalent(a: number, b: number): boolean {
    const x = this.operations[a] as KeyOperation;
    const y = this.operations[b] as KeyOperation;
    return x.effect === y.effect && x.before === y.before && x.after === y.after;
  }
}
