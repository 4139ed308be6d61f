import type { Millis } from '#harness';
import {
  ELECTION_TIMEOUT_MAX,
  HEARTBEAT_INTERVAL,
  type Term,
} from '../../../../../labs/lab3-raft/types.ts';
import { Leadership, type LeaderContext } from '../../../../../solutions/lab3-raft/leadership.ts';
import { RaftServer } from '../../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from '../../mutants/shared/start-with.ts';

/** Steps down if it hasn't heard from a majority for an election timeout (dissertation §6.2). */
class CheckedLeadership extends Leadership {
  readonly #giveUp: () => void;
  #replyTimes: Millis[] = [];
  #since: Millis;

  constructor(server: LeaderContext, giveUp: () => void) {
    super(server);
    this.#giveUp = giveUp;
    this.#since = server.env.now();
  }

  protected override isStillLeading(term: Term): boolean {
    const { env, peers } = this.server;
    // Approximate a majority by counting the latest replies, regardless of who sent them.
    const enough = Math.floor((peers.length + 1) / 2);
    this.#replyTimes = [...this.#replyTimes, env.now()].slice(-enough);
    if (this.#replyTimes.length === enough) this.#since = this.#replyTimes[0] ?? 0;
    return super.isStillLeading(term);
  }

  async watch(): Promise<void> {
    const { env } = this.server;
    while (this.server.term === this.term) {
      await env.sleep(HEARTBEAT_INTERVAL);
      if (env.now() - this.#since > ELECTION_TIMEOUT_MAX) return this.#giveUp();
    }
  }
}

class Variant extends RaftServer {
  protected override becomeLeader(): Leadership {
    const leadership = new CheckedLeadership(this, () => {
      if (this.leadership === leadership) this.stepDown();
    });
    this.env.spawn('check', () => leadership.watch());
    return super.becomeLeader(leadership);
  }
}

export const start = startWithServer(Variant);
