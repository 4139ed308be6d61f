import { defineMutant } from '#kit/mutant';
import type { AppendEntriesArgs, AppendEntriesReply } from '../../../../labs/lab3-raft/types.ts';
import { Leadership, type Follower } from '../../../../solutions/lab3-raft/leadership.ts';
import { startWithLeader } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'After a rejection, a leader waits for its next heartbeat before retrying.',
  killers: ['3b-back-up'],
  rule: 'retries-immediately',
});

class Lazy extends Leadership {
  protected override handleAppendReply(
    follower: Follower,
    args: AppendEntriesArgs,
    reply: AppendEntriesReply,
  ): void {
    super.handleAppendReply(follower, args, reply);
    if (!reply.success) follower.pendingRequest = this.requests;
  }
}

export const start = startWithLeader(Lazy);
