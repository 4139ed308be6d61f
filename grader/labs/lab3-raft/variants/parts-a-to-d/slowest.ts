import type { NodeId } from '#harness';
import { startWith } from '../../../../../labs/lab3-raft/node.ts';
import {
  ELECTION_TIMEOUT_MAX,
  HEARTBEAT_INTERVAL,
  type AppendEntriesArgs,
  type AppendEntriesReply,
  type Index,
} from '../../../../../labs/lab3-raft/types.ts';
import type { Follower, Leadership } from '../../../../../solutions/lab3-raft/leadership.ts';
import {
  MembershipLeadership,
  MembershipServer,
} from '../../../../../solutions/lab3-raft/membership.ts';

const TICK = 20;
const BATCH_SIZE = 16;

/**
 * Sends entries in small batches. Waits for the next heartbeat to send more, unless the previous
 * batch was full or was rejected.
 */
class LazyLeadership extends MembershipLeadership {
  #urgent: Follower | undefined;

  override async sendHeartbeats(): Promise<void> {
    do {
      for (const peer of this.followers.keys()) super.sendTo(peer);
      await this.server.env.sleep(HEARTBEAT_INTERVAL);
    } while (this.server.term === this.term);
  }

  protected override sendTo(peer: NodeId): void {
    if (this.followers.get(peer) !== this.#urgent) return;
    this.#urgent = undefined;
    super.sendTo(peer);
  }

  protected override appendEntriesArgs(nextIndex: Index): AppendEntriesArgs {
    const args = super.appendEntriesArgs(nextIndex);
    return { ...args, entries: args.entries.slice(0, BATCH_SIZE) };
  }

  protected override handleAppendReply(
    follower: Follower,
    args: AppendEntriesArgs,
    reply: AppendEntriesReply,
  ): void {
    super.handleAppendReply(follower, args, reply);
    this.#urgent = !reply.success || args.entries.length === BATCH_SIZE ? follower : undefined;
  }
}

/**
 * Elects and replicates as slowly as the contract allows: its election timeout is up to 1 s. It
 * applies entries within one tick, so that Labs 4 and 5 can meet their latency limits on it. For
 * programs that are slow to commit and apply, see `paced.ts`.
 */
class SlowestServer extends MembershipServer {
  protected override resetElectionTimer(): void {
    const longest = 2 * ELECTION_TIMEOUT_MAX - TICK;
    this.electionDeadline = this.env.now() + longest - 250 * this.env.random();
  }

  protected override async runElectionTimer(): Promise<void> {
    for (;;) {
      await this.env.sleep(TICK);
      super.applyCommitted();
      if (!this.leadership && this.env.now() >= this.electionDeadline) this.startElection();
    }
  }

  protected override applyCommitted(): void {}

  protected override becomeLeader(): Leadership {
    return super.becomeLeader(new LazyLeadership(this));
  }
}

export const start = startWith({ createRaft: (...args) => new SlowestServer(...args).start() });
