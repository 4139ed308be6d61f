import { defineMutant } from '#kit/mutant';
import type { RaftCells } from '../../../../labs/lab3-raft/types.ts';
import { lastIndex } from '../../../../solutions/lab3-raft/log.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server does not save its log if the length is the same as before.',
  killers: ['3b-conflict', '3c-walk'],
  rule: 'ack-durable',
});

class Mutant extends RaftServer {
  protected override persist(more?: Partial<RaftCells>): void {
    if (lastIndex(this.log) === lastIndex(this.saved.log))
      this.saved = { ...this.saved, log: this.log };
    super.persist(more);
  }
}

export const start = startWithServer(Mutant);
