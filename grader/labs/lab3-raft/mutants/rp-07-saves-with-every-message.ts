import { defineMutant } from '#kit/mutant';
import type { RaftCells } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server saves everything with every message, even if nothing has changed.',
  killers: ['3c-thrift'],
  rule: 'thrifty-saves',
});

class Mutant extends RaftServer {
  protected override persist(more?: Partial<RaftCells>): void {
    const { currentTerm, votedFor, log } = this;
    this.env.disk.save({ currentTerm, votedFor, log, ...more });
  }
}

export const start = startWithServer(Mutant);
