import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import type { ReplyMessage } from '../../../../labs/lab1-rpc/types.ts';
import { RpcClient, type OpenCall } from '../../../../solutions/lab1-rpc/client.ts';
import { startWithClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A client ignores a refusal and retries.',
  killers: ['1a-nobody-there'],
  rule: 'quiet-after-end',
});

class Mutant extends RpcClient {
  protected override isReplyTo(reply: ReplyMessage, from: NodeId, call: OpenCall): boolean {
    return super.isReplyTo(reply, from, call) && reply.result.status === 'ok';
  }
}

export const start = startWithClient(Mutant);
