/**
 * A variant that replies `not-leader` when a different command is applied at a request's log index.
 * This is safe, because the request's own entry can no longer commit.
 */
import type { Index } from '#lab3';
import { LogReplica, type TaggedCommand } from '../../../../../solutions/lab4-kv/replica.ts';
import { startWithReplica } from '../../mutants/shared/start-with.ts';

export const withRefusals = (Base: typeof LogReplica): typeof LogReplica =>
  class extends Base {
    protected override apply(index: Index, tagged: TaggedCommand): void {
      const waiter = this.waiting.get(index);
      if (waiter && !this.isMine(waiter, tagged)) this.settle(index, { status: 'not-leader' });
      super.apply(index, tagged);
    }
  };

export const start = startWithReplica(withRefusals(LogReplica));
