import { defineMutant } from '#kit/mutant';
import type { Token } from '../../../../labs/lab6-gossip/types.ts';
import { GossipReplica } from '../../../../solutions/lab6-gossip/gossip.ts';
import type { Vector } from '../../../../solutions/lab6-gossip/merge.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A replica returns `not-yet` even when it is ahead of the token.',
  killers: ['6c-stays-home'],
  rule: 'always-answers',
});

class Mutant extends GossipReplica {
  protected override canServe(token: Token): boolean {
    return token === null || (token as Vector).every((count, i) => count === this.countOf(i));
  }
}

export const start = startWithReplica(Mutant);
