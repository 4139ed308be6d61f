import type { Millis } from '#harness';
import { defineMutant } from '#kit/mutant';
import type { Shard, TransactionId } from '../../../../labs/lab5-sharding/types.ts';
import { TransactionalClerk } from '../../../../solutions/lab5-sharding/transactions.ts';
import { startWithTransactionClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A clerk never releases its locks, and relies on the next client to clear them.',
  killers: ['5d-crossed'],
  rule: 'tx/unlocks-its-keys',
});

class Mutant extends TransactionalClerk {
  protected override async sendDecision(
    id: TransactionId,
    shard: Shard,
    commit: boolean,
    deadline: Millis,
  ): Promise<void> {
    if (this.blockingLock?.id === id) await super.sendDecision(id, shard, commit, deadline);
  }
}

export const start = startWithTransactionClerk(Mutant);
