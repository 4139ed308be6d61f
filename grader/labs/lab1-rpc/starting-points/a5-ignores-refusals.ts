/** Starting point for step A5: the client ignores refusals, so a refused call times out. */
import type { NodeId } from '#harness';
import { startWith } from '../../../../labs/lab1-rpc/node.ts';
import type { ReplyMessage } from '../../../../labs/lab1-rpc/types.ts';
import { laterParts } from './a1-skeleton.ts';
import { ClientWithoutWatermark } from './c2-keeps-all.ts';

export class IgnoresRefusals extends ClientWithoutWatermark {
  protected override receiveReply(reply: ReplyMessage, from: NodeId): void {
    if (reply.result.status === 'ok') super.receiveReply(reply, from);
  }
}

export const start = startWith({
  ...laterParts,
  createClient: (env) => new IgnoresRefusals(env),
});
