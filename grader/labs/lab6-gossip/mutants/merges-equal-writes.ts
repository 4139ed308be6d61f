import { defineMutant } from '#kit/mutant';
import { GossipReplica } from '../../../../solutions/lab6-gossip/gossip.ts';
import type { Write } from '../../../../solutions/lab6-gossip/merge.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A replica takes two writes with equal changes and dependencies for the same write.',
  killers: ['6b-swarm'],
  rule: 'spreads',
});

class Mutant extends GossipReplica {
  readonly #contents = new Set<string>();

  protected override append(write: Write): void {
    const content = JSON.stringify([write.change, write.after]);
    if (this.#contents.has(content)) {
      this.log.push(write);
      this.vector = this.vector.with(write.origin, write.number);
    } else super.append(write);
    this.#contents.add(content);
  }
}

export const start = startWithReplica(Mutant);
