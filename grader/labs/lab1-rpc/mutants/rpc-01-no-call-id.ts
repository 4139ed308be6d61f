import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import type { ReplyMessage, RequestMessage } from '../../../../labs/lab1-rpc/types.ts';
import { RpcClient, type OpenCall } from '../../../../solutions/lab1-rpc/client.ts';
import { startWithClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A client puts the current time in the ID, so each retry has a different ID.',
  killers: ['1b-lost-reply', '1b-swarm'],
  rule: 'one-call-one-id',
});

class Mutant extends RpcClient {
  readonly #asked = new Map<string, OpenCall>();

  protected override buildRequest(call: OpenCall): RequestMessage {
    const id = `${call.id}${Math.round(this.env.now() * 1000)}`;
    this.#asked.set(id, call);
    return { ...super.buildRequest(call), id };
  }

  protected override isReplyTo({ id }: ReplyMessage, _from: NodeId, call: OpenCall): boolean {
    return this.#asked.get(id) === call;
  }
}

export const start = startWithClient(Mutant);
