import type { Millis, NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import type { Token } from '../../../../labs/lab6-gossip/types.ts';
import { GossipReplica, type Message } from '../../../../solutions/lab6-gossip/gossip.ts';
import type { Vector } from '../../../../solutions/lab6-gossip/merge.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The token check skips the entry of any replica that has been silent for 30 s.',
  killers: ['6c-own-write'],
  rule: 'session-goes-forward',
});

class Mutant extends GossipReplica {
  readonly #heardAt = new Map<NodeId, Millis>();

  protected override receive(message: Message, from: NodeId): void {
    this.#heardAt.set(from, this.env.now());
    super.receive(message, from);
  }

  protected override canServe(token: Token): boolean {
    const isSilent = (origin: number): boolean =>
      this.env.now() - (this.#heardAt.get(this.replicas[origin] ?? '') ?? Infinity) > 30_000;
    return token === null || this.covers((token as Vector).map((n, i) => (isSilent(i) ? 0 : n)));
  }
}

export const start = startWithReplica(Mutant);
