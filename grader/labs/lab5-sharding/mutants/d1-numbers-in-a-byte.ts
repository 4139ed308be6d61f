import type { Millis } from '#harness';
import { defineMutant } from '#kit/mutant';
import type {
  TransactionOperation,
  TransactionOutcome,
} from '../../../../labs/lab5-sharding/types.ts';
import { TransactionalClerk } from '../../../../solutions/lab5-sharding/transactions.ts';
import { startWithTransactionClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A clerk stores its transaction counter in a single byte.',
  killers: ['5d-any-values'],
  rule: 'transactions-succeed',
});

class Mutant extends TransactionalClerk {
  protected override attempt(
    operations: readonly TransactionOperation[],
    deadline: Millis,
  ): Promise<TransactionOutcome | undefined> {
    this.number %= 256;
    return super.attempt(operations, deadline);
  }
}

export const start = startWithTransactionClerk(Mutant);
