import { defineMutant } from '#kit/mutant';
import { TransactionalClerk } from '../../../../solutions/lab5-sharding/transactions.ts';
import { startWithTransactionClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A client reuses transaction IDs after a restart.',
  killers: ['5d-half-told'],
  rule: 'tx/aborted-writes-nothing',
});

class Mutant extends TransactionalClerk {
  protected override readonly name = this.env.id;
}

export const start = startWithTransactionClerk(Mutant);
