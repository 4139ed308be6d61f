import { defineMutant } from '#kit/mutant';
import { TransactionalClerk } from '../../../../solutions/lab5-sharding/transactions.ts';
import { startWithTransactionClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A clerk aborts the holder of an abandoned lock without checking the directory.',
  killers: ['5d-half-told'],
  rule: 'tx/decided-before-told',
});

class Mutant extends TransactionalClerk {
  protected override async decide(...asked: Parameters<TransactionalClerk['decide']>) {
    const [id] = asked;
    return id.startsWith(this.name) ? super.decide(...asked) : { commit: false, isOwn: true };
  }
}

export const start = startWithTransactionClerk(Mutant);
