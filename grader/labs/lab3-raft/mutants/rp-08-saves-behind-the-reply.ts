import { defineMutant } from '#kit/mutant';
import type { RaftCells } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server saves in a separate task, and replies without waiting for it.',
  killers: ['3a-torn-vote'],
  rule: 'term-durable',
});

class Mutant extends RaftServer {
  protected override persist(more?: Partial<RaftCells>): void {
    this.env.spawn('save', async () => {
      await this.env.sleep(0);
      super.persist(more);
    });
  }
}

export const start = startWithServer(Mutant);
