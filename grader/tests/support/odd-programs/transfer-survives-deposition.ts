/**
 * A Raft server whose transfer ends if TimeoutNow is sent, or on a timeout in the same term, but not
 * if it is deposed before either.
 */
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import { ChallengeServer } from '../../../../solutions/lab3-raft/challenges.ts';

class Mutant extends ChallengeServer {
  #isTransferring = false;

  protected override stepDown() {
    const { isLeaving, successor } = this.leadership ?? {};
    if (isLeaving && !this.leadership.mayStand(successor)) this.#isTransferring = true;
    super.stepDown();
  }

  override propose(command) {
    return this.#isTransferring ? undefined : super.propose(command);
  }
}

export const start = startWith({ createRaft: (...args) => new Mutant(...args).start() });
