/** A Raft server that forgets its vote when it starts a pre-vote, so it can vote twice. */
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import { ChallengeServer } from '../../../../solutions/lab3-raft/challenges.ts';

class Mutant extends ChallengeServer {
  protected override startElection() {
    if (this.options.preVote) this.votedFor = null;
    super.startElection();
  }
}

export const start = startWith({ createRaft: (...args) => new Mutant(...args).start() });
