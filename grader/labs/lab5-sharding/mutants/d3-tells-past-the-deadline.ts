import { defineMutant } from '#kit/mutant';
import { TransactionalClerk } from '../../../../solutions/lab5-sharding/transactions.ts';
import { startWithTransactionClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A clerk keeps sending its decision after the deadline of its transaction.',
  killers: ['5d-dead-client'],
  rule: 'tx/ends-by-deadline',
});

class Mutant extends TransactionalClerk {
  protected override sendDecision(
    ...[id, shard, commit]: Parameters<TransactionalClerk['sendDecision']>
  ) {
    return super.sendDecision(id, shard, commit, Infinity);
  }
}

export const start = startWithTransactionClerk(Mutant);
