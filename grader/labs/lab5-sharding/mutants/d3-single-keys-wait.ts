import { defineMutant } from '#kit/mutant';
import { TransactionalClerk } from '../../../../solutions/lab5-sharding/transactions.ts';
import { startWithTransactionClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A clerk clears abandoned locks for transactions, but not for single-key calls.',
  killers: ['5d-dead-client'],
  rule: 'calls-succeed',
});

class Mutant extends TransactionalClerk {
  protected override route(...asked: Parameters<TransactionalClerk['route']>) {
    const [shard, place, method, args, timeout] = asked;
    return this.askOwner(shard, place, method, { ...args, shard }, timeout);
  }
}

export const start = startWithTransactionClerk(Mutant);
