import type { KvState } from '#lab4';
import { defineMutant } from '#kit/mutant';
import type { TransactionOperation } from '../../../../labs/lab5-sharding/types.ts';
import { LockingStore } from '../../../../solutions/lab5-sharding/locks.ts';
import { startWithStore } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A transaction skips writes of null or the empty string.',
  killers: ['5d-any-values'],
  rule: 'tx/fresh-answers',
});

class Mutant extends LockingStore {
  protected override write(store: KvState, operations: readonly TransactionOperation[]): KvState {
    return super.write(
      store,
      operations.filter((one) => one.op === 'cas' && one.value),
    );
  }
}

export const start = startWithStore(Mutant);
