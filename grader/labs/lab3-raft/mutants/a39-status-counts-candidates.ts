import { defineMutant } from '#kit/mutant';
import type { Term } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: '`status` reports a candidate as the leader.',
  killers: ['3a-chase'],
  rule: 'reports-status',
});

class Mutant extends RaftServer {
  override status(): { term: Term; isLeader: boolean } {
    return { term: this.currentTerm, isLeader: this.votedFor === this.env.id };
  }
}

export const start = startWithServer(Mutant);
