import { defineMutant } from '#kit/mutant';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'A candidate forgets that it voted for itself, and also votes for a different candidate.',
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
