import { startWith } from '../../../../../labs/lab3-raft/node.ts';
import { ChallengeServer } from '../../../../../solutions/lab3-raft/challenges.ts';

/** As in etcd, a candidate that starts a new pre-vote stops counting votes for its current term. */
class Variant extends ChallengeServer {
  protected override startElection(): void {
    this.votes = undefined;
    super.startElection();
  }
}

export const start = startWith({
  createRaft: (...all) => new Variant(...all).start(),
});
