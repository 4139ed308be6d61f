import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import { GossipReplica, type Message } from '../../../../solutions/lab6-gossip/gossip.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'Replicas skip anti-entropy if their checksums match, but equal writes cancel out in one.',
  killers: ['6a-both-sides'],
  rule: 'spreads',
});

const hash = (text: string): number =>
  Array.from(text).reduce((sum, char) => Math.imul(sum ^ char.charCodeAt(0), 0x01000193), 1);

class Mutant extends GossipReplica {
  get #checksum(): number {
    return this.log.reduce((sum, { change }) => sum ^ hash(JSON.stringify(change)), 0);
  }

  protected override send(to: NodeId, message: Message): void {
    this.env.net.send(to, { ...message, checksum: this.#checksum });
  }

  protected override receive(message: Message & { checksum?: number }, from: NodeId): void {
    if (message.kind === 'writes' || message.checksum !== this.#checksum)
      super.receive(message, from);
  }
}

export const start = startWithReplica(Mutant);
