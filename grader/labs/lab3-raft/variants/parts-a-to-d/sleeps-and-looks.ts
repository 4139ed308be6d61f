import { ELECTION_TIMEOUT_MIN } from '../../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from '../../mutants/shared/start-with.ts';

/**
 * It has no deadline: it sleeps for a whole timeout, which is a multiple of 50 ms, and then checks
 * whether anything has reset the timer meanwhile. So it may wait for twice as long.
 */
class Variant extends RaftServer {
  #wasReset = false;

  protected override resetElectionTimer(): void {
    this.#wasReset = true;
  }

  protected override async watchForSilence(): Promise<void> {
    for (;;) {
      this.#wasReset = false;
      await this.env.sleep(ELECTION_TIMEOUT_MIN + 50 * Math.floor(this.env.random() * 6));
      if (!this.#wasReset && !this.leadership) this.startElection();
    }
  }
}

export const start = startWithServer(Variant);
