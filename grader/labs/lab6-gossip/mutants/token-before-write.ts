import { defineMutant } from '#kit/mutant';
import type { Change, Token, WriteAnswer } from '../../../../labs/lab6-gossip/types.ts';
import { GossipReplica } from '../../../../solutions/lab6-gossip/gossip.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "`write` returns a token that doesn't include the new write.",
  killers: ['6c-own-write'],
  rule: 'session-goes-forward',
});

class Mutant extends GossipReplica {
  override write(change: Change, token: Token): WriteAnswer {
    if (!this.canServe(token)) return 'not-yet';
    const write = this.createWrite(change);
    this.accept([write]);
    return { token: write.after };
  }
}

export const start = startWithReplica(Mutant);
