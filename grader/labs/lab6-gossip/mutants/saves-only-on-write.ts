import { defineMutant } from '#kit/mutant';
import { GossipReplica } from '../../../../solutions/lab6-gossip/gossip.ts';
import type { Write } from '../../../../solutions/lab6-gossip/merge.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A replica doesn't save writes from peers until its own next write.",
  killers: ['6a-restart', '6a-swarm'],
  rule: 'keeps-writes',
});

class Mutant extends GossipReplica {
  protected override save(news: readonly Write[]): void {
    if (news.some(({ origin }) => origin === this.me)) this.env.disk.save({ 'page-0': this.log });
  }
}

export const start = startWithReplica(Mutant);
