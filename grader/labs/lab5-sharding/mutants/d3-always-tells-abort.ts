import { defineMutant } from '#kit/mutant';
import type { Millis } from '#harness';
import type { Shard, TransactionId } from '../../../../labs/lab5-sharding/types.ts';
import { TransactionalClerk } from '../../../../solutions/lab5-sharding/transactions.ts';
import { startWithTransactionClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'A clerk that clears an abandoned lock always sends abort, even if the decision was commit.',
  killers: ['5d-half-told'],
  rule: 'tx/decided-before-told',
});

class Mutant extends TransactionalClerk {
  protected override sendDecision(
    id: TransactionId,
    shard: Shard,
    commit: boolean,
    deadline: Millis,
  ): Promise<void> {
    return super.sendDecision(id, shard, commit && id.startsWith(`${this.name}#`), deadline);
  }
}

export const start = startWithTransactionClerk(Mutant);
