import { defineMutant } from '#kit/mutant';
import { TransactionalClerk } from '../../../../solutions/lab5-sharding/transactions.ts';
import { startWithTransactionClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A clerk keeps asking for locks after the deadline of its transaction.',
  killers: ['5d-crossed'],
  rule: 'tx/ends-by-deadline',
});

class Mutant extends TransactionalClerk {
  protected override prepare(
    ...[id, shard, operations]: Parameters<TransactionalClerk['prepare']>
  ) {
    return super.prepare(id, shard, operations, Infinity);
  }
}

export const start = startWithTransactionClerk(Mutant);
