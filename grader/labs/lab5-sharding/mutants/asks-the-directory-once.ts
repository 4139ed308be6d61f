import type { Millis } from '#harness';
import { defineMutant } from '#kit/mutant';
import { decisionKey, type TransactionId } from '../../../../labs/lab5-sharding/types.ts';
import { TransactionalClerk } from '../../../../solutions/lab5-sharding/transactions.ts';
import { startWithTransactionClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A clerk leaves its locks behind if its decision's `cas` returns `unknown`.",
  killers: ['5d-expired-session'],
  rule: 'tx/unlocks-its-keys',
});

class Mutant extends TransactionalClerk {
  protected override async decide(id: TransactionId, commit: boolean, deadline: Millis) {
    const value = commit ? 'commit' : 'abort';
    const operation = { op: 'cas', key: decisionKey(id), expected: null, value } as const;
    const clerk = this.directoryClerks.acquire();
    const outcome = await clerk.call(operation, { within: Math.max(0, deadline - this.env.now()) });
    this.directoryClerks.release(clerk);
    if (outcome.status !== 'ok') return undefined;
    return { commit: (outcome.answer ?? value) === 'commit', isOwn: outcome.answer === null };
  }
}

export const start = startWithTransactionClerk(Mutant);
