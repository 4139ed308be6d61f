import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import type { ReplyMessage } from '../../../../labs/lab1-rpc/types.ts';
import { RpcClient, type OpenCall } from '../../../../solutions/lab1-rpc/client.ts';
import { startWithClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A client accepts a late reply to an earlier call as the reply to the current call.',
  killers: ['1a-crossed-replies', '1a-swarm'],
  rule: 'own-reply',
});

class Mutant extends RpcClient {
  protected override isReplyTo({ id }: ReplyMessage, _from: NodeId, call: OpenCall): boolean {
    return Number(id.split('/').at(-1)) <= call.number;
  }
}

export const start = startWithClient(Mutant);
