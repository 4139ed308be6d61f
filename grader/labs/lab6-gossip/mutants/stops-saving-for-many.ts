import { defineMutant } from '#kit/mutant';
import { GossipReplica } from '../../../../solutions/lab6-gossip/gossip.ts';
import type { Write } from '../../../../solutions/lab6-gossip/merge.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'With more than 10 replicas, a replica stops saving after 100 writes.',
  killers: ['6d-busiest-dies'],
  rule: 'keeps-writes',
});

class Mutant extends GossipReplica {
  protected override save(news: readonly Write[]): void {
    if (this.replicas.length <= 10 || this.log.length <= 100) super.save(news);
  }
}

export const start = startWithReplica(Mutant);
