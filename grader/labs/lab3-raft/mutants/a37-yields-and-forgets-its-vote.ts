import { defineMutant } from '#kit/mutant';
import type { Term } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A candidate clears its own vote when it steps down for the winner of its term.',
  killers: ['3a-new-life'],
  rule: 'keeps-vote',
});

class Mutant extends RaftServer {
  protected override recognizeLeader(term: Term): boolean {
    if (this.votes && term === this.currentTerm) this.votedFor = null;
    return super.recognizeLeader(term);
  }
}

export const start = startWithServer(Mutant);
