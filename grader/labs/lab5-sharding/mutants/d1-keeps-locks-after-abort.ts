import { defineMutant } from '#kit/mutant';
import { TransactionalClerk } from '../../../../solutions/lab5-sharding/transactions.ts';
import { startWithTransactionClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A clerk sends its own decision to the groups only if it is `commit`.',
  killers: ['5d-crossed'],
  rule: 'tx/unlocks-its-keys',
});

class Mutant extends TransactionalClerk {
  protected override async sendDecision(
    ...told: Parameters<TransactionalClerk['sendDecision']>
  ): Promise<void> {
    const [id, , commit] = told;
    if (commit || this.blockingLock?.id === id) await super.sendDecision(...told);
  }
}

export const start = startWithTransactionClerk(Mutant);
