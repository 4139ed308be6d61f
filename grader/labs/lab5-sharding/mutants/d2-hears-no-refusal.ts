import { defineMutant } from '#kit/mutant';
import { TransactionalClerk } from '../../../../solutions/lab5-sharding/transactions.ts';
import { startWithTransactionClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A clerk follows its own decision even if the directory holds a different one.',
  killers: ['5d-lost-decision'],
  rule: 'tx/decided-before-told',
});

class Mutant extends TransactionalClerk {
  protected override async decide(...asked: Parameters<TransactionalClerk['decide']>) {
    const [, commit] = asked;
    return (await super.decide(...asked)) && { commit, isOwn: true };
  }
}

export const start = startWithTransactionClerk(Mutant);
