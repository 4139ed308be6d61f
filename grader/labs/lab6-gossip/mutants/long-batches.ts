import type { Millis } from '#harness';
import { defineMutant } from '#kit/mutant';
import { GossipReplica } from '../../../../solutions/lab6-gossip/gossip.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A batch waits for 1.5 s, at its origin and again at the hub.',
  killers: ['6d-few-messages'],
  rule: 'visible-soon',
});

class Mutant extends GossipReplica {
  protected override readonly batchDelay: Millis = 1500;
}

export const start = startWithReplica(Mutant);
