import type { Millis } from '#harness';
import { defineMutant } from '#kit/mutant';
import { GossipReplica } from '../../../../solutions/lab6-gossip/gossip.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'If the hub is down, writes spread only through an anti-entropy round every 3 s.',
  killers: ['6d-busiest-dies'],
  rule: 'visible-soon',
});

class Mutant extends GossipReplica {
  protected override readonly repairInterval: Millis = 3000;
}

export const start = startWithReplica(Mutant);
