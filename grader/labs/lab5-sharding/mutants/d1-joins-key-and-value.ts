import { defineMutant } from '#kit/mutant';
import type { KvState } from '#lab4';
import type { TransactionOperation } from '../../../../labs/lab5-sharding/types.ts';
import { LockingStore } from '../../../../solutions/lab5-sharding/locks.ts';
import { startWithStore } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A group drops one of two writes whose `key/value` strings are equal.',
  killers: ['5d-any-values'],
  rule: 'tx/fresh-answers',
});

class Mutant extends LockingStore {
  protected override write(store: KvState, operations: readonly TransactionOperation[]): KvState {
    const writes = operations.filter((one) => one.op === 'cas');
    const byText = new Map(writes.map((one) => [`${one.key}/${one.value}`, one]));
    return super.write(store, [...byText.values()]);
  }
}

export const start = startWithStore(Mutant);
