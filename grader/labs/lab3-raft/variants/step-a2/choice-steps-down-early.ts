/** Combines three choices so that an isolated leader steps down before it repeats a request. */
import type { Millis, NodeId } from '#harness';
import {
  HEARTBEAT_INTERVAL,
  type AppendEntriesArgs,
  type AppendEntriesReply,
} from '../../../../../labs/lab3-raft/types.ts';
import { Leadership, type Follower } from '../../../../../solutions/lab3-raft/leadership.ts';
import { RaftServer } from '../../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from '../../mutants/shared/start-with.ts';

const MIN_TIMEOUT: Millis = 150;
const REPLY_WAIT: Millis = 120;
const TICK: Millis = 2;

class CheckedLeadership extends Leadership {
  readonly #electedAt = this.server.env.now();
  readonly #sentAt = new Map<NodeId, Millis>();
  readonly #heardAt = new Map<Follower, Millis>();

  /** B2: "If you keep only one request in flight per follower", you may wait "up to 120 ms". */
  override async sendHeartbeats(): Promise<void> {
    const { env } = this.server;
    for (; this.isStillLeading(this.term); await env.sleep(TICK))
      for (const [peer, { pendingRequest }] of this.followers) {
        const wait = pendingRequest === undefined ? HEARTBEAT_INTERVAL : REPLY_WAIT;
        if (env.now() + TICK - (this.#sentAt.get(peer) ?? -Infinity) > wait) this.sendTo(peer);
      }
  }

  protected override sendTo(peer: NodeId): void {
    this.#sentAt.set(peer, this.server.env.now());
    super.sendTo(peer);
  }

  protected override handleAppendReply(
    follower: Follower,
    args: AppendEntriesArgs,
    reply: AppendEntriesReply,
  ): void {
    this.#heardAt.set(follower, this.server.env.now());
    super.handleAppendReply(follower, args, reply);
  }

  get hasQuorum(): boolean {
    const { env } = this.server;
    const heard = [...this.followers]
      .filter(([, one]) => env.now() - (this.#heardAt.get(one) ?? this.#electedAt) < MIN_TIMEOUT)
      .map(([peer]) => peer);
    return this.server.hasMajority(new Set([env.id, ...heard]));
  }
}

class CheckedServer extends RaftServer {
  /** A2: "the paper's 150 to 300 ms works too." */
  protected override resetElectionTimer(): void {
    this.electionDeadline = this.env.now() + MIN_TIMEOUT * (1 + this.env.random());
  }

  /** A3: a leader may step down "if it hasn't heard from a majority for an election timeout." */
  protected override becomeLeader(): Leadership {
    const leadership = new CheckedLeadership(this);
    this.env.spawn('check quorum', async () => {
      do await this.env.sleep(TICK);
      while (this.leadership === leadership && leadership.hasQuorum);
      if (this.leadership === leadership) this.stepDown();
    });
    return super.becomeLeader(leadership);
  }
}

export const start = startWithServer(CheckedServer);
