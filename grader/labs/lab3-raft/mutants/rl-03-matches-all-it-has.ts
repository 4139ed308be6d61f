import { defineMutant } from '#kit/mutant';
import type { AppendEntriesArgs, AppendEntriesReply } from '../../../../labs/lab3-raft/types.ts';
import { Leadership, type Follower } from '../../../../solutions/lab3-raft/leadership.ts';
import { entriesFrom } from '../../../../solutions/lab3-raft/log.ts';
import { startWithLeader } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'After a successful reply, a leader sets `matchIndex` to the end of its own log.',
  killers: ['3b-swarm'],
  rule: 'commit-majority',
});

class Leads extends Leadership {
  protected override handleAppendReply(
    follower: Follower,
    args: AppendEntriesArgs,
    reply: AppendEntriesReply,
  ): void {
    const sent = entriesFrom(this.server.log, args.prevLogIndex + 1, Infinity);
    super.handleAppendReply(follower, reply.success ? { ...args, entries: sent } : args, reply);
  }
}

export const start = startWithLeader(Leads);
