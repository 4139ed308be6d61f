import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import type { ClientRequestArgs, ClientRequestReply } from '../../../../labs/lab4-kv/types.ts';
import { ForwardingServer } from './shared/forwarding-server.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A follower reuses the reply to a pending read for reads that arrive later.',
  killers: ['4a-asked-follower'],
  rule: 'fresh-answers',
});

class Mutant extends ForwardingServer {
  readonly reads = new Map<string, Promise<ClientRequestReply | undefined>>();

  protected override passOn(
    server: NodeId,
    request: ClientRequestArgs,
  ): Promise<ClientRequestReply | undefined> {
    const { op, key } = request.operation;
    if (op !== 'get') return super.passOn(server, request);
    const place = `${server} ${key}`;
    const reply = this.reads.get(place) ?? super.passOn(server, request);
    this.reads.set(place, reply);
    return reply.finally(() => this.reads.delete(place));
  }
}

export const start = startWithServer(Mutant);
