import type { Plain } from '#harness';
import { defineMutant } from '#kit/mutant';
import type { LockingState } from '../../../../solutions/lab5-sharding/locks.ts';
import { TransactionGroup } from '../../../../solutions/lab5-sharding/transactions.ts';
import { startWithTransactionGroup } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A group's snapshot omits its locks.",
  killers: ['5d-stalled'],
  rule: 'tx/no-lost-update',
});

class Mutant extends TransactionGroup {
  override snapshot(): Plain {
    return Object.fromEntries(
      Object.entries(this.holdings).map(([shard, held]) => [
        shard,
        { ...held, state: held.state && { ...(held.state as LockingState), locks: {} } },
      ]),
    );
  }
}

export const start = startWithTransactionGroup(Mutant);
