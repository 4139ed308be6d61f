import { defineMutant } from '#kit/mutant';
import type { AppendEntriesArgs, AppendEntriesReply } from '../../../../labs/lab3-raft/types.ts';
import { Leadership, type Follower } from '../../../../solutions/lab3-raft/leadership.ts';
import { startWithLeader } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader starts an additional heartbeat loop after each rejection.',
  killers: ['3b-late-refusals'],
  rule: 'few-messages',
});

class Leads extends Leadership {
  protected override handleAppendReply(
    follower: Follower,
    args: AppendEntriesArgs,
    reply: AppendEntriesReply,
  ): void {
    super.handleAppendReply(follower, args, reply);
    if (!reply.success) this.server.env.spawn('heartbeats', () => this.sendHeartbeats());
  }
}

export const start = startWithLeader(Leads);
