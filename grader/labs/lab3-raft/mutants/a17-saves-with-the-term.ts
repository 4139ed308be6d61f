import { defineMutant } from '#kit/mutant';
import type { RaftCells } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server does not save a vote if its term stays the same.',
  killers: ['3a-swarm'],
  rule: 'vote-durable',
});

class Mutant extends RaftServer {
  protected override persist(more: Partial<RaftCells> = {}): void {
    const onlyVote = this.currentTerm === this.saved.currentTerm && this.log === this.saved.log;
    if (!onlyVote || more.snapshot) super.persist(more);
  }
}

export const start = startWithServer(Mutant);
