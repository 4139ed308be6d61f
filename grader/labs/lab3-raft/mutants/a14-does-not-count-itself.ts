import { defineMutant } from '#kit/mutant';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A candidate does not count its own vote.',
  killers: ['3a-deaf-leader'],
  rule: 'elects-a-leader',
});

class Mutant extends RaftServer {
  protected override becomeCandidate(): void {
    super.becomeCandidate();
    this.votes?.delete(this.env.id);
  }
}

export const start = startWithServer(Mutant);
