import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import {
  HEARTBEAT_INTERVAL,
  type AppendEntriesArgs,
  type AppendEntriesReply,
  type Index,
} from '../../../../labs/lab3-raft/types.ts';
import type { Follower, Leadership } from '../../../../solutions/lab3-raft/leadership.ts';
import {
  MembershipLeadership,
  MembershipServer,
} from '../../../../solutions/lab3-raft/membership.ts';

export const declaration = defineMutant({
  mistake:
    'A leader accepts a membership change only if its last call was answered within a ' +
    'heartbeat interval.',
  killers: ['3e-grows'],
  rule: 'accepts-permitted-change',
});

class Timed extends MembershipLeadership {
  readonly #sentAt = new WeakMap<AppendEntriesArgs, number>();
  roundTrip = 0;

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
    this.roundTrip = this.server.env.now() - (this.#sentAt.get(args) ?? 0);
    super.handleAppendReply(follower, args, reply);
  }
}

class Mutant extends MembershipServer {
  declare protected leadership: Timed | undefined;

  protected override becomeLeader(): Leadership {
    return super.becomeLeader(new Timed(this));
  }

  protected override mayChange(servers: readonly NodeId[]): boolean {
    return super.mayChange(servers) && (this.leadership?.roundTrip ?? 0) < HEARTBEAT_INTERVAL;
  }
}

export const start = startWith({ createRaft: (...args) => new Mutant(...args).start() });
