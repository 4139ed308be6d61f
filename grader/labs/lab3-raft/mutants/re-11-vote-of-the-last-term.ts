import { defineMutant } from '#kit/mutant';
import type { Term } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server that adopts a newer term keeps its old vote.',
  killers: ['3a-new-term'],
  rule: 'grants-vote',
});

class Mutant extends RaftServer {
  protected override observeTerm(term: Term): void {
    if (term <= this.currentTerm) return;
    this.currentTerm = term;
    this.stepDown();
  }
}

export const start = startWithServer(Mutant);
