import { defineMutant } from '#kit/mutant';
import type { RaftCells } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server saves its vote first, and then saves its term separately.',
  killers: ['3a-torn-vote'],
  rule: 'one-vote',
});

class Mutant extends RaftServer {
  protected override persist(more?: Partial<RaftCells>): void {
    const { votedFor, saved } = this;
    if (votedFor !== saved.votedFor) this.env.disk.save({ votedFor });
    super.persist(more);
  }
}

export const start = startWithServer(Mutant);
