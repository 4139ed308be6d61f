import { defineMutant } from '#kit/mutant';
import type { RaftCells } from '../../../../labs/lab3-raft/types.ts';
import { lastTerm } from '../../../../solutions/lab3-raft/log.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server never saves its term, and takes it from its last entry after a restart.',
  killers: ['3a-new-life'],
  rule: 'term-durable',
});

class Mutant extends RaftServer {
  override start(): this {
    this.currentTerm = lastTerm(this.log);
    return super.start();
  }

  protected override persist(more?: Partial<RaftCells>): void {
    this.saved = { ...this.saved, currentTerm: this.currentTerm };
    super.persist(more);
  }
}

export const start = startWithServer(Mutant);
