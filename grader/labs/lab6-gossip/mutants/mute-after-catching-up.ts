import { defineMutant } from '#kit/mutant';
import type { NodeId } from '#harness';
import { GossipReplica, type Message } from '../../../../solutions/lab6-gossip/gossip.ts';
import type { Write } from '../../../../solutions/lab6-gossip/merge.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A replica sends no writes during a large catch-up, and never leaves that mode.',
  killers: ['6d-catch-up'],
  rule: 'spreads',
});

class Mutant extends GossipReplica {
  #isCatchingUp = false;

  protected override receive(message: Message, from: NodeId): void {
    if (message.kind === 'writes')
      this.#isCatchingUp ||= message.writes.some(
        ({ origin, number }) => number > this.countOf(origin) + 200,
      );
    else
      this.#isCatchingUp ||= message.vector.some(
        (count, origin) => count > this.countOf(origin) + 200,
      );
    super.receive(message, from);
  }

  protected override sendWrites(to: NodeId, writes: readonly Write[]): void {
    if (!this.#isCatchingUp) super.sendWrites(to, writes);
  }
}

export const start = startWithReplica(Mutant);
