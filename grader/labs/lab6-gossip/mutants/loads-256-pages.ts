import { defineMutant } from '#kit/mutant';
import { GossipReplica } from '../../../../solutions/lab6-gossip/gossip.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A replica starts a new log page on every restart, but loads at most 256 pages.',
  killers: ['6a-restart'],
  rule: 'keeps-writes',
});

class Mutant extends GossipReplica {
  protected override restore(): void {
    for (; ; this.pageCount++) {
      const page = this.env.disk.load(`page-${this.pageCount}`);
      if (page === undefined) return this.save([]);
      if (this.pageCount < 256) for (const write of page) this.append(write);
    }
  }
}

export const start = startWithReplica(Mutant);
