/** A replica that queues its peers' messages, and handles them on a timer. */
import type { NodeId } from '#harness';
import { GossipReplica, type Message } from '../../../../../solutions/lab6-gossip/gossip.ts';
import { startWithReplica } from '../../mutants/shared/start-with.ts';

const PERIOD = 487;

class Variant extends GossipReplica {
  readonly #inbox: [Message, NodeId][] = [];

  override start(): this {
    this.env.spawn('poll', async () => {
      for (;;) {
        await this.env.sleep(PERIOD);
        for (const [message, from] of this.#inbox.splice(0)) super.receive(message, from);
      }
    });
    return super.start();
  }

  protected override receive(message: Message, from: NodeId): void {
    this.#inbox.push([message, from]);
  }
}

export const start = startWithReplica(Variant);
