import { defineMutant } from '#kit/mutant';
import type { Key } from '#lab4';
import type { TransactionId } from '../../../../labs/lab5-sharding/types.ts';
import { LockingStore, type LockingState } from '../../../../solutions/lab5-sharding/locks.ts';
import { startWithStore } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A group checks for lock conflicts against a comma-joined string of the locked keys.',
  killers: ['5d-swarm'],
  rule: 'tx/all-or-nothing',
});

class Mutant extends LockingStore {
  protected override findLock(
    { locks }: LockingState,
    operations: readonly { readonly key: Key }[],
  ): TransactionId | undefined {
    return Object.keys(locks).find((id) => {
      const locked = (locks[id] ?? []).map(({ key }) => key).join(',');
      return operations.some(({ key }) => locked.split(',').includes(key));
    });
  }
}

export const start = startWithStore(Mutant);
