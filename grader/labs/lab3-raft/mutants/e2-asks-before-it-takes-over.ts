import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import type { TimeoutNowArgs, TimeoutNowReply } from '../../../../labs/lab3-raft/types.ts';
import { ChallengeServer } from '../../../../solutions/lab3-raft/challenges.ts';

export const declaration = defineMutant({
  mistake: 'A successor runs a pre-vote first, which fails because there is still a leader.',
  killers: ['3e-hand-over'],
  rule: 'hands-over',
});

class Mutant extends ChallengeServer {
  protected override onTimeoutNow({ term }: TimeoutNowArgs): TimeoutNowReply {
    this.observeTerm(term);
    if (term === this.currentTerm && !this.leadership) this.startElection();
    this.persist();
    return { term: this.currentTerm };
  }
}

export const start = startWith({ createRaft: (...args) => new Mutant(...args).start() });
