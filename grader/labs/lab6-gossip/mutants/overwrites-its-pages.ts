import { defineMutant } from '#kit/mutant';
import { GossipReplica } from '../../../../solutions/lab6-gossip/gossip.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'After a restart, a replica overwrites the first page of its log.',
  killers: ['6a-restart', '6a-swarm'],
  rule: 'keeps-writes',
});

class Mutant extends GossipReplica {
  protected override restore(): void {
    for (let number = 0; ; number++) {
      const page = this.env.disk.load(`page-${number}`);
      if (page === undefined) return;
      for (const write of page) this.append(write);
    }
  }
}

export const start = startWithReplica(Mutant);
