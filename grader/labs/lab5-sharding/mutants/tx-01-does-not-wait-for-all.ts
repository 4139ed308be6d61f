import { defineMutant } from '#kit/mutant';
import { TransactionalClerk } from '../../../../solutions/lab5-sharding/transactions.ts';
import { startWithTransactionClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A clerk commits a write-only transaction even if it failed to get one of the locks.',
  killers: ['5d-crossed', '5d-transfers'],
  rule: 'tx/no-lost-update',
});

class Mutant extends TransactionalClerk {
  protected override async prepare(...asked: Parameters<TransactionalClerk['prepare']>) {
    const [id, shard, operations, deadline] = asked;
    const expected = operations.flatMap((one) => (one.op === 'cas' ? [one.expected] : []));
    if (expected.length < operations.length) return super.prepare(...asked);
    const args = { id, shard, operations };
    const timeout = this.timeLeft(deadline);
    const reply = await this.askOwner(shard, 0, 'PrepareTransaction', args, timeout);
    return reply?.status === 'prepared' ? reply.answers : expected;
  }
}

export const start = startWithTransactionClerk(Mutant);
