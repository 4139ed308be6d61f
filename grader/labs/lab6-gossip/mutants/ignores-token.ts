import { defineMutant } from '#kit/mutant';
import type { Token } from '../../../../labs/lab6-gossip/types.ts';
import { GossipReplica } from '../../../../solutions/lab6-gossip/gossip.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A replica serves every session without checking its token.',
  killers: ['6c-own-write', '6c-no-way-back', '6c-stays-home'],
  rule: 'session-goes-forward',
});

class Mutant extends GossipReplica {
  protected override canServe(token: Token): boolean {
    return token === null || Array.isArray(token);
  }
}

export const start = startWithReplica(Mutant);
