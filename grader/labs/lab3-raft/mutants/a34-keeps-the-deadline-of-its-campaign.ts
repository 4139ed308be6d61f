import { defineMutant } from '#kit/mutant';
import type { Term } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A candidate doesn't reset its election timer when it steps down for the winner.",
  killers: ['3a-one-heartbeat'],
  rule: 'election-timeout',
});

class Mutant extends RaftServer {
  protected override recognizeLeader(term: Term): boolean {
    const { electionDeadline } = this;
    const campaigned = this.votes !== undefined && term === this.currentTerm;
    const current = super.recognizeLeader(term);
    if (campaigned) this.electionDeadline = electionDeadline;
    return current;
  }
}

export const start = startWithServer(Mutant);
