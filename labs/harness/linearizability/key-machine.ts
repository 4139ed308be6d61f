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
    const { effect, found, left } = this.operations[operation] as KeyOperation;
    switch (effect) {
      case 'read':
        return found === state || found === ANYTHING ? state : REFUSED;
      case 'write':
        return found === state || found === ANYTHING ? left : REFUSED;
      case 'append':
        return this.#history.values.append(state, left);
      case 'maybe':
        return found === state ? left : state;
      case 'refusal':
        return found === state ? REFUSED : state;
    }
  }

  isRead(operation: number): boolean {
    const { effect } = this.operations[operation] as KeyOperation;
    return effect === 'read' || effect === 'refusal';
  }

  areTwins(a: number, b: number): boolean {
    const one = this.operations[a] as KeyOperation;
    const other = this.operations[b] as KeyOperation;
    return one.effect === other.effect && one.found === other.found && one.left === other.left;
  }
}
