import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import type { ReplyMessage, RequestMessage } from '../../../../labs/lab1-rpc/types.ts';
import { RpcClient, type OpenCall } from '../../../../solutions/lab1-rpc/client.ts';
import { startWithClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A client uses a new sequence number for each retry.',
  killers: ['1b-one-name', '1b-lost-reply', '1b-swarm'],
  rule: 'one-call-one-id',
});

class Mutant extends RpcClient {
  readonly #asked = new Map<string, OpenCall>();

  protected override buildRequest(call: OpenCall): RequestMessage {
    const [name = ''] = call.id.split('/');
    const id = call.tries === 1 ? call.id : this.callId(name, this.nextNumber++);
    this.#asked.set(id, call);
    return { ...super.buildRequest(call), id };
  }

  protected override isReplyTo({ id }: ReplyMessage, _from: NodeId, call: OpenCall): boolean {
    return this.#asked.get(id) === call;
  }
}

export const start = startWithClient(Mutant);
