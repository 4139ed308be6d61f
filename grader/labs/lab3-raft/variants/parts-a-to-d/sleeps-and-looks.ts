import { ELECTION_TIMEOUT_MIN } from '../../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from '../../mutants/shared/start-with.ts';

/**
 * Instead of tracking a deadline, sleeps for a whole timeout (a multiple of 50 ms) and then checks
 * whether the timer was reset meanwhile. An election may therefore take twice as long to start.
 */
class Variant extends RaftServer {
  #wasReset = false;

  protected override resetElectionTimer(): void {
    this.#wasReset = true;
  }

  protected override async runElectionTimer(): Promise<void> {
    for (;;) {
      this.#wasReset = false;
      await this.env.sleep(ELECTION_TIMEOUT_MIN + 50 * Math.floor(this.env.random() * 6));
      if (!this.#wasReset && !this.leadership) this.startElection();
    }
  }
}

export const start = startWithServer(Variant);
