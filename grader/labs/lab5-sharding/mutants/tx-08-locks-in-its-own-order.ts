import { defineMutant } from '#kit/mutant';
import { shardOf, type TransactionOperation } from '../../../../labs/lab5-sharding/types.ts';
import { TransactionalClerk } from '../../../../solutions/lab5-sharding/transactions.ts';
import { startWithTransactionClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'A clerk locks keys in operation order rather than shard order, and waits for each lock.',
  killers: ['5d-crossed'],
  rule: 'transactions-succeed',
});

class Mutant extends TransactionalClerk {
  protected override orderShards(operations: readonly TransactionOperation[]) {
    return [...new Set(operations.map(({ key }) => shardOf(key)))];
  }

  protected override async abortIfOverdue(): Promise<void> {}
}

export const start = startWithTransactionClerk(Mutant);
