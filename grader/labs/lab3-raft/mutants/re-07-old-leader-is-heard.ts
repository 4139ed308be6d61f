import { defineMutant } from '#kit/mutant';
import type { Term } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server rejects a message from an old leader, but still resets its election timer.',
  killers: ['3a-deaf-leader'],
  rule: 'starts-election',
});

class Mutant extends RaftServer {
  protected override recognizeLeader(term: Term): boolean {
    const current = super.recognizeLeader(term);
    if (!current) this.resetElectionTimer();
    return current;
  }
}

export const start = startWithServer(Mutant);
