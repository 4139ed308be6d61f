import { defineMutant } from '#kit/mutant';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A candidate forgets its vote for itself, and can vote for another one as well.',
  killers: ['3a-partitions'],
  rule: 'one-vote',
});

class Mutant extends RaftServer {
  protected override becomeCandidate(): void {
    super.becomeCandidate();
    this.votedFor = null;
  }
}

export const start = startWithServer(Mutant);
