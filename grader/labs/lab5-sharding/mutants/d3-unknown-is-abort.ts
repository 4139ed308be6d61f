import { defineMutant } from '#kit/mutant';
import type { Millis } from '#harness';
import { decisionKey, type TransactionId } from '../../../../labs/lab5-sharding/types.ts';
import {
  TransactionalClerk,
  type Decision,
} from '../../../../solutions/lab5-sharding/transactions.ts';
import { startWithTransactionClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A clerk that clears a lock sends abort if its `cas` returns `unknown`.',
  killers: ['5d-half-told'],
  rule: 'tx/decided-before-told',
});

class Mutant extends TransactionalClerk {
  protected override async decide(
    id: TransactionId,
    commit: boolean,
    deadline: Millis,
  ): Promise<Decision | undefined> {
    if (id.startsWith(`${this.name}#`)) return super.decide(id, commit, deadline);

    const operation = { op: 'cas', key: decisionKey(id), expected: null, value: 'abort' } as const;
    const clerk = this.directoryClerks.acquire();
    const outcome = await clerk.call(operation, { within: deadline - this.env.now() });
    this.directoryClerks.release(clerk);
    return { commit: outcome.status === 'ok' && outcome.answer === 'commit', isOwn: false };
  }
}

export const start = startWithTransactionClerk(Mutant);
