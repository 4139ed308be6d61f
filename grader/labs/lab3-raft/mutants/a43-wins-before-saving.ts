import { defineMutant } from '#kit/mutant';
import type { RaftCells } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A candidate saves its term and vote in the background, and may win before then.',
  killers: ['3a-swarm'],
  rule: 'term-durable',
});

class Mutant extends RaftServer {
  protected override persist(more?: Partial<RaftCells>): void {
    if (this.role !== 'candidate') return super.persist(more);
    this.env.spawn('save', async () => {
      await this.env.sleep(5);
      super.persist(more);
    });
  }
}

export const start = startWithServer(Mutant);
