import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import type { ReplyMessage } from '../../../../labs/lab1-rpc/types.ts';
import type { OpenCall } from '../../../../solutions/lab1-rpc/client.ts';
import { DurableRpcClient } from '../../../../solutions/lab1-rpc/durable-client.ts';
import { startWithDurableClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A client ignores the reply to a forgotten intent and retries forever.',
  killers: ['1d-told-for-ever'],
  rule: 'quiet-after-end',
});

class Mutant extends DurableRpcClient {
  protected override isReplyTo(reply: ReplyMessage, from: NodeId, call: OpenCall): boolean {
    const one = this.listUnfinished().find(([, { number }]) => number === call.number);
    return one?.[1].forgotten !== true && super.isReplyTo(reply, from, call);
  }
}

export const start = startWithDurableClient(Mutant);
