import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import type {
  AppendEntriesArgs,
  AppendEntriesReply,
  Term,
} from '../../../../labs/lab3-raft/types.ts';
import type {
  Follower,
  LeaderContext,
  Leadership,
} from '../../../../solutions/lab3-raft/leadership.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';
import { UncheckedLeadership } from './shared/unchecked-leadership.ts';

export const declaration = defineMutant({
  mistake: 'A leader counts replies to requests from an earlier term.',
  killers: ['3b-phantom-replicas'],
  rule: 'names-own-entry',
});

class Leads extends UncheckedLeadership {
  readonly #now: () => Leads | undefined;

  constructor(server: LeaderContext, now: () => Leads | undefined) {
    super(server);
    this.#now = now;
  }

  protected override isStillLeading(term: Term): boolean {
    this.server.observeReplyTerm(term);
    return this.#now() !== undefined;
  }

  protected override handleAppendReply(
    follower: Follower,
    args: AppendEntriesArgs,
    reply: AppendEntriesReply,
  ): void {
    const now = this.#now();
    if (!now || now === this) return super.handleAppendReply(follower, args, reply);
    const [peer = ''] = [...this.followers].find(([, one]) => one === follower) ?? [];
    const current = now.followers.get(peer);
    if (current) now.handleAppendReply(current, args, reply);
  }

  protected override sendTo(peer: NodeId): void {
    if ((this.#now() ?? this) === this) super.sendTo(peer);
  }
}

class Mutant extends RaftServer {
  protected override becomeLeader(): Leadership {
    const now = () => (this.leadership instanceof Leads ? this.leadership : undefined);
    return super.becomeLeader(new Leads(this, now));
  }
}

export const start = startWithServer(Mutant);
