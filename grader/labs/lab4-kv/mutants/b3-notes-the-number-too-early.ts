import { defineMutant } from '#kit/mutant';
import type { ClientRequestArgs, ClientRequestReply } from '../../../../labs/lab4-kv/types.ts';
import { KvServer } from '../../../../solutions/lab4-kv/server.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server answers a duplicate before the original request is committed.',
  killers: ['4b-two-copies'],
  rule: 'answers-after-commit',
});

class Mutant extends KvServer {
  readonly requests = new Set<string>();

  protected override async onClientRequest(
    request: ClientRequestArgs,
  ): Promise<ClientRequestReply> {
    const { session, operation } = request;
    const name = `${session?.clientId} ${session?.sequenceNum}`;
    if (session && this.requests.has(name))
      return { status: 'ok', answer: this.peek(operation.key) };
    this.requests.add(name);
    return super.onClientRequest(request);
  }
}

export const start = startWithServer(Mutant);
