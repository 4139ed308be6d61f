import { defineMutant } from '#kit/mutant';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A candidate that hasn't won retries the election without incrementing its term.",
  killers: ['3a-lost-votes'],
  rule: 'elects-a-leader',
});

class Mutant extends RaftServer {
  protected override becomeCandidate(): void {
    if (this.votes) this.currentTerm -= 1;
    super.becomeCandidate();
  }
}

export const start = startWithServer(Mutant);
