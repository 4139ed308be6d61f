import { ELECTION_TIMEOUT_MAX } from '../../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from '../../mutants/shared/start-with.ts';

/** Nearly as long as the assignment allows: from MAX to twice MAX. */
class Variant extends RaftServer {
  protected override resetElectionTimer(): void {
    const spread = 0.98 * ELECTION_TIMEOUT_MAX;
    this.electionDeadline = this.env.now() + ELECTION_TIMEOUT_MAX + this.env.random() * spread;
  }
}

export const start = startWithServer(Variant);
