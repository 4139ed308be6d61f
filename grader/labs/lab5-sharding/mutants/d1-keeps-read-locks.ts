import { defineMutant } from '#kit/mutant';
import type { Shard, TransactionOutcome } from '../../../../labs/lab5-sharding/types.ts';
import { TransactionalClerk } from '../../../../solutions/lab5-sharding/transactions.ts';
import { startWithTransactionClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A clerk sends its own decision only to the shards that it writes.',
  killers: ['5d-crossed'],
  rule: 'tx/unlocks-its-keys',
});

class Mutant extends TransactionalClerk {
  #written: readonly Shard[] = [];

  override transact(
    ...[operations, options]: Parameters<TransactionalClerk['transact']>
  ): Promise<TransactionOutcome> {
    this.#written = this.orderShards(operations.filter(({ op }) => op === 'cas'));
    return super.transact(operations, options);
  }

  protected override async sendDecision(
    ...told: Parameters<TransactionalClerk['sendDecision']>
  ): Promise<void> {
    const [id, shard] = told;
    const isOthers = this.blockingLock?.id === id;
    if (isOthers || this.#written.includes(shard)) await super.sendDecision(...told);
  }
}

export const start = startWithTransactionClerk(Mutant);
