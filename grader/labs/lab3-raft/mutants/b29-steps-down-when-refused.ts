import { defineMutant } from '#kit/mutant';
import type { AppendEntriesArgs, AppendEntriesReply } from '../../../../labs/lab3-raft/types.ts';
import {
  Leadership,
  type Follower,
  type LeaderContext,
} from '../../../../solutions/lab3-raft/leadership.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    "A leader steps down whenever an AppendEntries is rejected, regardless of the reply's term.",
  killers: ['3b-nobody-answers'],
  rule: 'sends-heartbeats',
});

class Leads extends Leadership {
  readonly #giveUp: () => void;

  constructor(server: LeaderContext, giveUp: () => void) {
    super(server);
    this.#giveUp = giveUp;
  }

  protected override handleAppendReply(
    follower: Follower,
    args: AppendEntriesArgs,
    reply: AppendEntriesReply,
  ): void {
    if (reply.success) super.handleAppendReply(follower, args, reply);
    else this.#giveUp();
  }
}

class Mutant extends RaftServer {
  protected override becomeLeader(): Leadership {
    return super.becomeLeader(new Leads(this, () => this.stepDown()));
  }
}

export const start = startWithServer(Mutant);
