import { defineMutant } from '#kit/mutant';
import { TransactionalClerk } from '../../../../solutions/lab5-sharding/transactions.ts';
import { startWithTransactionClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A clerk retries its transaction with a new ID if the directory doesn't reply.",
  killers: ['5d-lost-decision'],
  rule: 'tx/decided-before-told',
});

class Mutant extends TransactionalClerk {
  protected override async decide(...asked: Parameters<TransactionalClerk['decide']>) {
    const [id, commit, deadline] = asked;
    const patience = Math.min(deadline, this.env.now() + 100);
    return (await super.decide(id, commit, patience)) ?? { commit: false, isOwn: false };
  }
}

export const start = startWithTransactionClerk(Mutant);
