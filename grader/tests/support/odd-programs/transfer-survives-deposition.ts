/** A Raft server that resumes an unfinished transfer when it is elected again. */
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import { ChallengeServer } from '../../../../solutions/lab3-raft/challenges.ts';

class Mutant extends ChallengeServer {
  #successor;

  protected override stepDown() {
    this.#successor ??= this.leadership?.successor;
    super.stepDown();
  }

  /** The transfer does end once the successor has taken over. */
  protected override onAppendEntries(args) {
    if (args.leaderId === this.#successor) this.#successor = undefined;
    return super.onAppendEntries(args);
  }

  protected override becomeLeader() {
    return Object.assign(super.becomeLeader(), { successor: this.#successor });
  }
}

export const start = startWith({ createRaft: (...args) => new Mutant(...args).start() });
