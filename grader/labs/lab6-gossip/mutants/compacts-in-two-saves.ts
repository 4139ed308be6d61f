import { defineMutant } from '#kit/mutant';
import { GossipReplica } from '../../../../solutions/lab6-gossip/gossip.ts';
import type { Write } from '../../../../solutions/lab6-gossip/merge.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'A replica compacts its log by deleting 64 pages in one save and rewriting them in a second.',
  killers: ['6a-between-saves'],
  rule: 'keeps-writes',
});

class Mutant extends GossipReplica {
  protected override save(news: readonly Write[]): void {
    this.env.disk.save({ [`page-${this.pageCount++}`]: news });
    if (this.pageCount < 64) return;
    const pages = Array.from({ length: this.pageCount }, (_, i) => [`page-${i}`, undefined]);
    this.env.disk.save(Object.fromEntries(pages));
    this.env.disk.save({ 'page-0': this.log });
    this.pageCount = 1;
  }
}

export const start = startWithReplica(Mutant);
