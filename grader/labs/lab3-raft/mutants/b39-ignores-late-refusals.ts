import { defineMutant } from '#kit/mutant';
import {
  HEARTBEAT_INTERVAL,
  type AppendEntriesArgs,
  type AppendEntriesReply,
  type Index,
} from '../../../../labs/lab3-raft/types.ts';
import { TransferableLeadership } from '../../../../solutions/lab3-raft/challenges.ts';
import type { Follower } from '../../../../solutions/lab3-raft/leadership.ts';
import { startWithLeadership } from './shared/start-with-leadership.ts';

export const declaration = defineMutant({
  mistake:
    'A leader ignores a rejection that arrives more than a heartbeat interval after its request.',
  killers: ['3b-slow-network'],
  rule: 'next-index-backs-off',
});

class Mutant extends TransferableLeadership {
  readonly #sentAt = new WeakMap<AppendEntriesArgs, number>();

  protected override appendEntriesArgs(nextIndex: Index): AppendEntriesArgs {
    const args = super.appendEntriesArgs(nextIndex);
    this.#sentAt.set(args, this.server.env.now());
    return args;
  }

  protected override handleAppendReply(
    follower: Follower,
    args: AppendEntriesArgs,
    reply: AppendEntriesReply,
  ): void {
    const isLate = this.server.env.now() - (this.#sentAt.get(args) ?? 0) > HEARTBEAT_INTERVAL;
    if (reply.success || !isLate) super.handleAppendReply(follower, args, reply);
  }
}

export const start = startWithLeadership(Mutant);
