import { defineMutant } from '#kit/mutant';
import type { Change, Token, WriteAnswer } from '../../../../labs/lab6-gossip/types.ts';
import { GossipReplica } from '../../../../solutions/lab6-gossip/gossip.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A replica ignores an add if the item is already in the cart.',
  killers: ['6b-add-wins'],
  rule: 'keeps-writes',
});

class Mutant extends GossipReplica {
  override write(change: Change, token: Token): WriteAnswer {
    if (!this.canServe(token)) return 'not-yet';
    const found = change.kind === 'add' && this.copy.find({ type: 'cart', key: change.key });
    const isListed = 'value' in change && Array.isArray(found) && found.includes(change.value);
    if (!isListed) this.accept([this.createWrite(change)]);
    return { token: this.vector };
  }
}

export const start = startWithReplica(Mutant);
