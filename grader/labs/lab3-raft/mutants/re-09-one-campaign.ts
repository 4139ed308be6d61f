import { defineMutant } from '#kit/mutant';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A candidate that has not won never starts another election.',
  killers: ['3a-lost-votes'],
  rule: 'timers-keep-running',
});

class Mutant extends RaftServer {
  protected override becomeCandidate(): void {
    if (this.votes) this.resetElectionTimer();
    else super.becomeCandidate();
  }
}

export const start = startWithServer(Mutant);
