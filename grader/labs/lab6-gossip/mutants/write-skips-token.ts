import { defineMutant } from '#kit/mutant';
import type { Change, Token, WriteAnswer } from '../../../../labs/lab6-gossip/types.ts';
import { GossipReplica } from '../../../../solutions/lab6-gossip/gossip.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: '`write` ignores the token, and returns a new one that omits what the session has seen.',
  killers: ['6c-own-write'],
  rule: 'session-goes-forward',
});

class Mutant extends GossipReplica {
  override write(change: Change, _token: Token): WriteAnswer {
    this.accept([this.createWrite(change)]);
    return { token: this.vector };
  }
}

export const start = startWithReplica(Mutant);
