import { defineMutant } from '#kit/mutant';
import { TransactionalClerk } from '../../../../solutions/lab5-sharding/transactions.ts';
import { startWithTransactionClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'After a failed `cas`, a clerk returns its values without asking the directory.',
  killers: ['5d-late-prepare'],
  rule: 'tx/all-or-nothing',
});

class Mutant extends TransactionalClerk {
  protected override async decide(...asked: Parameters<TransactionalClerk['decide']>) {
    const [id, commit] = asked;
    const isCurrent = id === `${this.name}#${this.number}` && this.blockingLock?.id !== id;
    return isCurrent && !commit ? { commit, isOwn: true } : super.decide(...asked);
  }
}

export const start = startWithTransactionClerk(Mutant);
