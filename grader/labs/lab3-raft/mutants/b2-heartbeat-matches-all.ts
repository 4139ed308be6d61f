import { defineMutant } from '#kit/mutant';
import type { AppendEntriesArgs, AppendEntriesReply } from '../../../../labs/lab3-raft/types.ts';
import { TransferableLeadership } from '../../../../solutions/lab3-raft/challenges.ts';
import type { Follower } from '../../../../solutions/lab3-raft/leadership.ts';
import { lastIndex } from '../../../../solutions/lab3-raft/log.ts';
import { startWithLeadership } from './shared/start-with-leadership.ts';

export const declaration = defineMutant({
  mistake: 'After a successful heartbeat, a leader sets `matchIndex` to the end of its log.',
  killers: ['3b-late-refusals'],
  rule: 'next-index-backs-off',
});

class Mutant extends TransferableLeadership {
  protected override handleAppendReply(
    follower: Follower,
    args: AppendEntriesArgs,
    reply: AppendEntriesReply,
  ): void {
    const isHeartbeat = reply.success && args.entries.length === 0;
    const prevLogIndex = isHeartbeat ? lastIndex(this.server.log) : args.prevLogIndex;
    super.handleAppendReply(follower, { ...args, prevLogIndex }, reply);
  }
}

export const start = startWithLeadership(Mutant);
