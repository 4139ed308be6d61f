import { defineMutant } from '#kit/mutant';
import { TransactionalClerk } from '../../../../solutions/lab5-sharding/transactions.ts';
import { startWithTransactionClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A clerk waits forever for an abandoned lock instead of clearing it.',
  killers: ['5d-dead-client'],
  rule: 'calls-succeed',
});

class Mutant extends TransactionalClerk {
  protected override async abortIfOverdue(): Promise<void> {}
}

export const start = startWithTransactionClerk(Mutant);
