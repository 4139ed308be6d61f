import { defineMutant } from '#kit/mutant';
import { TransactionalClerk } from '../../../../solutions/lab5-sharding/transactions.ts';
import { startWithTransactionClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A clerk gives up instead of retrying when a different client aborts its transaction.',
  killers: ['5d-late-prepare'],
  rule: 'tx/honest-outcome',
});

class Mutant extends TransactionalClerk {
  protected override async attempt(...asked: Parameters<TransactionalClerk['attempt']>) {
    return (await super.attempt(...asked)) ?? ({ status: 'unknown' } as const);
  }
}

export const start = startWithTransactionClerk(Mutant);
