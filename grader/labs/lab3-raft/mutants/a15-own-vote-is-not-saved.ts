import { defineMutant } from '#kit/mutant';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A candidate saves its new term, but not its vote for itself.',
  killers: ['3a-swarm'],
  rule: 'vote-durable',
});

class Mutant extends RaftServer {
  protected override becomeCandidate(): void {
    this.saved = { ...this.saved, votedFor: this.env.id };
    super.becomeCandidate();
  }
}

export const start = startWithServer(Mutant);
