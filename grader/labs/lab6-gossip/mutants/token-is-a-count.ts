import { defineMutant } from '#kit/mutant';
import type { Token } from '../../../../labs/lab6-gossip/types.ts';
import { GossipReplica } from '../../../../solutions/lab6-gossip/gossip.ts';
import type { Vector } from '../../../../solutions/lab6-gossip/merge.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The token check compares only the total number of writes.',
  killers: ['6c-own-write'],
  rule: 'session-goes-forward',
});

class Mutant extends GossipReplica {
  protected override canServe(token: Token): boolean {
    return token === null || (token as Vector).reduce((a, b) => a + b, 0) <= this.log.length;
  }
}

export const start = startWithReplica(Mutant);
