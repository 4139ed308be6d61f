/** A client that queues replies, and looks at the queue on a timer. */
import type { NodeId } from '#harness';
import type { ClientEnv, ReplyMessage } from '../../../../../labs/lab1-rpc/types.ts';
import { RpcClient, type OpenCall } from '../../../../../solutions/lab1-rpc/client.ts';
import { startWithClient } from '../../mutants/shared/start-with.ts';

const PERIOD = 97;

class Variant extends RpcClient {
  readonly #inbox: [ReplyMessage, NodeId][] = [];

  constructor(env: ClientEnv) {
    super(env);
    env.spawn('poll', async () => {
      for (;;) {
        await env.sleep(PERIOD);
        this.#drain();
      }
    });
  }

  #drain(): void {
    for (const [reply, from] of this.#inbox.splice(0)) super.receiveReply(reply, from);
  }

  /** A call whose reply has arrived must not return `unknown`. */
  protected override giveUp(call: OpenCall): void {
    this.#drain();
    super.giveUp(call);
  }

  protected override receiveReply(reply: ReplyMessage, from: NodeId): void {
    this.#inbox.push([reply, from]);
  }
}

export const start = startWithClient(Variant);
