import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import { GossipReplica } from '../../../../solutions/lab6-gossip/gossip.ts';
import type { Write } from '../../../../solutions/lab6-gossip/merge.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A replica puts 100 writes in each datagram, regardless of their size.',
  killers: ['6d-catch-up'],
  rule: 'no-throw',
});

class Mutant extends GossipReplica {
  protected override sendWrites(to: NodeId, writes: readonly Write[]): void {
    for (let i = 0; i < writes.length; i += 100)
      this.send(to, { kind: 'writes', writes: writes.slice(i, i + 100) });
  }
}

export const start = startWithReplica(Mutant);
