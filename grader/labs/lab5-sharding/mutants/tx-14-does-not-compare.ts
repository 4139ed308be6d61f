import { defineMutant } from '#kit/mutant';
import { TransactionalClerk } from '../../../../solutions/lab5-sharding/transactions.ts';
import { startWithTransactionClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A clerk commits without comparing the values that it read with the expected values.',
  killers: ['5d-transfers'],
  rule: 'tx/aborted-writes-nothing',
});

class Mutant extends TransactionalClerk {
  protected override areConditionsMet(): boolean {
    return true;
  }
}

export const start = startWithTransactionClerk(Mutant);
