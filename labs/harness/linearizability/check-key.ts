import { hasReturned } from './event-list.ts';
import { findForcedOrder } from './forced-order.ts';
import { ANY_VALUE, NULL_VALUE, type KeyHistory, type KeyOperation } from './key-history.ts';
import { KeyMachine } from './key-machine.ts';
import { Search } from './search.ts';

/**
 * Checks one key for linearizability. The constructor tries a fast check, which works if the
 * replies force an order. If `status` is still 'unknown', call `run` to search for an order.
 */
export class KeyCheck {
  readonly history: KeyHistory;
  readonly #search: Search | undefined;
  #order: readonly number[] = [];
  status: 'yes' | 'no' | 'unknown' = 'unknown';

  constructor(history: KeyHistory) {
    const result = findForcedOrder(history);
    this.history = result === 'unclear' ? dropUnobservedWrites(history) : history;
    if (result === 'unclear') this.#search = new Search(new KeyMachine(this.history));
    else if (result === 'no') this.status = 'no';
    else {
      this.status = 'yes';
      this.#order = result;
    }
  }

  /** Visits up to `budget` more search states, and returns how many it visited. */
  run(budget: number): number {
    if (!this.#search || this.status !== 'unknown') return 0;
    const visitedBefore = this.#search.visited;
    this.status = this.#search.run(budget);
    return this.#search.visited - visitedBefore;
  }

  /** The linearization that was found, as indexes into the key's operations. */
  get order(): readonly number[] {
    return this.#search?.order ?? this.#order;
  }

  /** If a search said 'no', the first operation that it couldn't explain. */
  get unexplained(): KeyOperation | undefined {
    return this.#search && this.history.operations[this.#search.unexplained];
  }
}

/**
 * Removes pending operations whose value was never observed, since a linearization never needs
 * them. Keeps them all if a compare-and-swap failed or may have failed, because any write might
 * explain that.
 */
function dropUnobservedWrites({ operations, values }: KeyHistory): KeyHistory {
  const completed = operations.filter(hasReturned);
  const mayNeedAny = completed.some(
    ({ effect }) => effect === 'cas-failed' || effect === 'cas-unknown',
  );
  if (completed.length === operations.length || mayNeedAny) return { operations, values };
  const observed = new Set(operations.map((op) => op.before));
  observed.delete(ANY_VALUE);
  // A written value may be observed inside a longer one, after appends. `NULL_VALUE` is a deletion.
  const observedText = [...observed].map((value) => values.valueOf(value)).join('\n');
  const canBeRead = (value: number): boolean =>
    value === NULL_VALUE || observedText.includes(values.valueOf(value) as string);
  const kept = operations.filter(
    (op) => hasReturned(op) || (op.effect !== 'read' && canBeRead(op.after)),
  );
  return { operations: kept, values };
}
