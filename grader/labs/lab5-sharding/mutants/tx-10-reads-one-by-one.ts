import { defineMutant } from '#kit/mutant';
import { TransactionalClerk } from '../../../../solutions/lab5-sharding/transactions.ts';
import { startWithTransactionClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A clerk runs a read-only transaction as separate reads, without locks.',
  killers: ['5d-transfers'],
  rule: 'tx/all-or-nothing',
});

class Mutant extends TransactionalClerk {
  override async transact(...asked: Parameters<TransactionalClerk['transact']>) {
    const [operations, options] = asked;
    if (operations.some(({ op }) => op === 'cas')) return super.transact(operations, options);
    const answers = [];
    for (const operation of operations) {
      const outcome = await this.call(operation, options);
      if (outcome.status !== 'ok') return outcome;
      answers.push(outcome.answer);
    }
    return { status: 'ok', answers } as const;
  }
}

export const start = startWithTransactionClerk(Mutant);
