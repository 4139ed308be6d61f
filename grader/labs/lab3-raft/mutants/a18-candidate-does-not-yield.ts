import { defineMutant } from '#kit/mutant';
import type { Term } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A candidate rejects the leader of its own term.',
  killers: ['3b-swarm'],
  rule: 'accepts-matching-entries',
});

class Mutant extends RaftServer {
  protected override recognizeLeader(term: Term): boolean {
    if (this.votes && term === this.currentTerm) return false;
    return super.recognizeLeader(term);
  }
}

export const start = startWithServer(Mutant);
