import { defineMutant } from '#kit/mutant';
import type { TransactionOutcome } from '../../../../labs/lab5-sharding/types.ts';
import { TransactionalClerk } from '../../../../solutions/lab5-sharding/transactions.ts';
import { startWithTransactionClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A transaction has no deadline unless the caller gives one.',
  killers: ['5d-crossed'],
  rule: 'tx/ends-by-deadline',
});

class Mutant extends TransactionalClerk {
  override transact(
    ...[operations, options]: Parameters<TransactionalClerk['transact']>
  ): Promise<TransactionOutcome> {
    return super.transact(operations, { within: options?.within ?? Infinity });
  }
}

export const start = startWithTransactionClerk(Mutant);
