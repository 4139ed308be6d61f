import { defineMutant } from '#kit/mutant';
import type { RaftCells } from '../../../../labs/lab3-raft/types.ts';
import { FourDesignsServer } from './shared/four-designs-server.ts';
import { startWithDesigns } from './shared/start-with-designs.ts';

export const declaration = defineMutant({
  mistake: 'A server with pre-vote never saves its real vote.',
  killers: ['3a-new-life'],
  rule: 'vote-durable',
});

class Mutant extends FourDesignsServer {
  protected override persist(more?: Partial<RaftCells>): void {
    this.saved = { ...this.saved, votedFor: this.votedFor };
    super.persist(more);
  }
}

export const start = startWithDesigns({}, Mutant);
