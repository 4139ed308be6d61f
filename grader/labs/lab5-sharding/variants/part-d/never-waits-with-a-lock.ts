/** Aborts and retries instead of waiting for a lock, so it can lock shards in any order. */
import type { Millis } from '#harness';
import {
  shardOf,
  type Shard,
  type TransactionId,
  type TransactionOperation,
} from '../../../../../labs/lab5-sharding/types.ts';
import { TransactionalClerk } from '../../../../../solutions/lab5-sharding/transactions.ts';
import { startWithTransactionClerk } from '../../mutants/shared/start-with.ts';

export const withoutWaiting = (Base: typeof TransactionalClerk): typeof TransactionalClerk =>
  class extends Base {
    /** When each lock was first seen, so that retries don't make an abandoned lock look new. */
    readonly #firstMetAt = new Map<TransactionId, Millis>();

    protected override abortIfOverdue(
      id: TransactionId,
      shard: Shard,
      deadline: Millis,
    ): Promise<void> {
      this.blockingLock = { id, since: this.#firstMetAt.get(id) ?? this.env.now() };
      this.#firstMetAt.set(id, this.blockingLock.since);
      return super.abortIfOverdue(id, shard, deadline);
    }

    protected override orderShards(operations: readonly TransactionOperation[]): readonly Shard[] {
      return [...new Set(operations.map(({ key }) => shardOf(key)))];
    }

    protected override async prepare(
      id: TransactionId,
      shard: Shard,
      operations: readonly TransactionOperation[],
      deadline: Millis,
    ) {
      const args = { id, shard, operations };
      for (let place = 0; this.env.now() < deadline; place++) {
        const timeout = this.timeLeft(deadline);
        const reply = await this.askOwner(shard, place, 'PrepareTransaction', args, timeout);
        if (reply?.status === 'prepared') return reply.answers;
        if (reply?.status === 'locked') await this.abortIfOverdue(reply.by, shard, deadline);
        if (reply?.status === 'locked' || reply?.status === 'over') return undefined;
        await this.pause(deadline);
      }
      return undefined;
    }
  };

export const start = startWithTransactionClerk(withoutWaiting(TransactionalClerk));
