import { defineMutant } from '#kit/mutant';
import { decisionKey } from '../../../../labs/lab5-sharding/types.ts';
import { TransactionalClerk } from '../../../../solutions/lab5-sharding/transactions.ts';
import { startWithTransactionClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A clerk deletes its decision from the directory after it has notified a group.',
  killers: ['5d-lost-decision'],
  rule: 'tx/decided-once',
});

class Mutant extends TransactionalClerk {
  protected override async sendDecision(
    ...told: Parameters<TransactionalClerk['sendDecision']>
  ): Promise<void> {
    await super.sendDecision(...told);
    const clerk = this.directoryClerks.acquire();
    await clerk.call({ op: 'put', key: decisionKey(told[0]), value: null });
    this.directoryClerks.release(clerk);
  }
}

export const start = startWithTransactionClerk(Mutant);
