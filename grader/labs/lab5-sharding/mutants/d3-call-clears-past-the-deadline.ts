import { defineMutant } from '#kit/mutant';
import { TransactionalClerk } from '../../../../solutions/lab5-sharding/transactions.ts';
import { startWithTransactionClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A single call waits until it has cleared a lock, even after its deadline.',
  killers: ['5d-dead-client'],
  rule: 'ends-by-deadline',
});

class Mutant extends TransactionalClerk {
  protected override async route(
    ...[shard, place, method, args, timeout]: Parameters<TransactionalClerk['route']>
  ) {
    const reply = await this.askOwner(shard, place, method, { ...args, shard }, timeout);
    const { by } = (reply ?? {}) as { readonly by?: string };
    if (by !== undefined) await this.abortIfOverdue(by, shard, Infinity);
    return reply;
  }
}

export const start = startWithTransactionClerk(Mutant);
