import { defineMutant } from '#kit/mutant';
import { TransactionalClerk } from '../../../../solutions/lab5-sharding/transactions.ts';
import { startWithTransactionClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    "A clerk keeps trying to abort a lock's holder after the deadline of its own transaction.",
  killers: ['5d-dead-client'],
  rule: 'tx/ends-by-deadline',
});

class Mutant extends TransactionalClerk {
  protected override abortIfOverdue(id: string, shard: number): Promise<void> {
    return super.abortIfOverdue(id, shard, Infinity);
  }
}

export const start = startWithTransactionClerk(Mutant);
