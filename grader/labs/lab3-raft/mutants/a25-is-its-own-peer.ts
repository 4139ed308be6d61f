import { defineMutant } from '#kit/mutant';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A candidate sends RequestVote to itself.',
  killers: ['3a-first-leader'],
  rule: 'wire-format',
});

class Mutant extends RaftServer {
  protected override becomeCandidate(): void {
    super.becomeCandidate();
    const args = { term: this.currentTerm, candidateId: this.env.id, ...this.logEnd };
    this.env.spawn('RequestVote', () => this.requestVote(this.env.id, args));
  }
}

export const start = startWithServer(Mutant);
