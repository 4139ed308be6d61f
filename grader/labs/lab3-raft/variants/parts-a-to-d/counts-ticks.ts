import {
  ELECTION_TIMEOUT_MAX,
  ELECTION_TIMEOUT_MIN,
  HEARTBEAT_INTERVAL,
} from '../../../../../labs/lab3-raft/types.ts';
import { Leadership } from '../../../../../solutions/lab3-raft/leadership.ts';
import { RaftServer } from '../../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from '../../mutants/shared/start-with.ts';

const TICK = 10;

class TickedLeadership extends Leadership {
  #ticks = 0;

  tick(): void {
    if (this.#ticks++ % (HEARTBEAT_INTERVAL / TICK) !== 0) return;
    for (const peer of this.followers.keys()) this.sendTo(peer);
  }
}

/** Counts the ticks of one timer instead of reading the clock, so it doesn't notice a pause. */
class Variant extends RaftServer {
  #ticksLeft = 0;

  protected override resetElectionTimer(): void {
    const spread = ELECTION_TIMEOUT_MAX - ELECTION_TIMEOUT_MIN;
    this.#ticksLeft = 1 + (ELECTION_TIMEOUT_MIN + this.env.random() * spread) / TICK;
  }

  protected override async runElectionTimer(): Promise<void> {
    for (;;) {
      await this.env.sleep(TICK);
      if (this.leadership instanceof TickedLeadership) this.leadership.tick();
      else if (--this.#ticksLeft <= 0) this.startElection();
    }
  }

  protected override becomeLeader(): Leadership {
    const leadership = new TickedLeadership(this);
    leadership.tick();
    return leadership;
  }
}

export const start = startWithServer(Variant);
