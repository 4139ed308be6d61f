import { defineMutant } from '#kit/mutant';
import type { Term } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A follower accepts AppendEntries from an older term.',
  killers: ['3a-old-leader'],
  rule: 'refuses-old-terms',
});

class Mutant extends RaftServer {
  protected override recognizeLeader(term: Term): boolean {
    return super.recognizeLeader(Math.max(term, this.currentTerm));
  }
}

export const start = startWithServer(Mutant);
