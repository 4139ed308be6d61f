import { defineMutant } from '#kit/mutant';
import type { Term } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A candidate that follows the winner of its term does not reset its election timer.',
  killers: ['3a-one-heartbeat'],
  rule: 'election-timeout',
});

class Mutant extends RaftServer {
  protected override acceptsLeader(term: Term): boolean {
    const { electionDeadline } = this;
    const campaigned = this.votes !== undefined && term === this.currentTerm;
    const current = super.acceptsLeader(term);
    if (campaigned) this.electionDeadline = electionDeadline;
    return current;
  }
}

export const start = startWithServer(Mutant);
