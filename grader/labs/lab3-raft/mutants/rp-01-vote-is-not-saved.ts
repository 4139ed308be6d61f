import { defineMutant } from '#kit/mutant';
import type { RaftCells } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server never saves its vote.',
  killers: ['3a-new-life'],
  rule: 'vote-durable',
});

class Mutant extends RaftServer {
  protected override persist(more?: Partial<RaftCells>): void {
    this.saved = { ...this.saved, votedFor: this.votedFor };
    super.persist(more);
  }
}

export const start = startWithServer(Mutant);
