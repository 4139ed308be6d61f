import { isRequired } from './event-list.ts';
import { findForcedOrder } from './forced-order.ts';
import { ANYTHING, NOTHING, type KeyHistory } from './key-history.ts';
import { KeyMachine } from './key-machine.ts';
import { Search } from './search.ts';

/** Checks one key for linearizability, using a search only if its replies don't force an order. */
export class KeyCheck {
  readonly history: KeyHistory;
  readonly #search: Search | undefined;
  #order: readonly number[] = [];
  status: 'yes' | 'no' | 'unknown' = 'unknown';

  constructor(history: KeyHistory) {
    const forced = findForcedOrder(history);
    this.history = forced === 'unclear' ? dropUnseen(history) : history;
    if (forced === 'unclear') this.#search = new Search(new KeyMachine(this.history));
    else if (forced === 'no') this.status = 'no';
    else {
      this.status = 'yes';
      this.#order = forced;
    }
  }

  /** Continues the search, and returns the number of configurations visited. */
  run(budget: number): number {
    if (!this.#search || this.status !== 'unknown') return 0;
    const before = this.#search.visited;
    this.status = this.#search.run(budget);
    return this.#search.visited - before;
  }

  /** The linearization that was found, as indexes into the key's operations. */
  get order(): readonly number[] {
    return this.#search?.order ?? this.#order;
  }
}

/**
 * Removes pending operations whose value was never observed, since a linearization never needs
 * them. The exception is a history with a failed cas, which any write might explain.
 */
function dropUnseen({ operations, values }: KeyHistory): KeyHistory {
  const required = operations.filter((one) => isRequired(one));
  const canNeedAnyWrite = required.some(({ effect }) => effect === 'refusal' || effect === 'maybe');
  if (required.length === operations.length || canNeedAnyWrite) return { operations, values };
  const found = new Set(operations.map((one) => one.found));
  found.delete(ANYTHING);
  // A written value may be observed as part of a longer value, after appends.
  const texts = [...found].map((value) => values.valueOf(value)).join('\n');
  const canBeRead = (value: number): boolean =>
    value === NOTHING || texts.includes(values.valueOf(value) as string);
  return {
    operations: operations.filter(
      (one) => isRequired(one) || (one.effect !== 'read' && canBeRead(one.left)),
    ),
    values,
  };
}
