/** A server that isn't the leader forwards each request to the other servers in turn. */
import type { NodeId } from '#harness';
import type { CreateRaft } from '#lab3';
import type {
  ClientRequestArgs,
  ClientRequestReply,
  ServerEnv,
} from '../../../../../labs/lab4-kv/types.ts';
import { KvServer } from '../../../../../solutions/lab4-kv/server.ts';

/** An extra field that marks a request as forwarded. */
type PassedOn = { readonly isPassedOn?: true };

export class ForwardingServer extends KvServer {
  readonly others: readonly NodeId[];

  constructor(
    env: ServerEnv,
    servers: readonly NodeId[],
    createRaft: CreateRaft,
    halves?: ConstructorParameters<typeof KvServer>[3],
  ) {
    super(env, servers, createRaft, halves);
    this.others = servers.filter((id) => id !== env.id);
  }

  protected override async onClientRequest(
    request: ClientRequestArgs & PassedOn,
  ): Promise<ClientRequestReply> {
    const reply = await super.onClientRequest(request);
    if (reply.status !== 'not-leader' || request.isPassedOn) return reply;
    for (const server of this.others) {
      const passed = await this.passOn(server, request);
      // A server that didn't reply may have executed the request, so don't try any others.
      if (passed?.status !== 'not-leader') return passed ?? { status: 'unknown' };
    }
    // `not-leader` would be wrong: a duplicate of a forwarded request may still be in flight.
    return { status: 'unknown' };
  }

  protected passOn(
    server: NodeId,
    request: ClientRequestArgs,
  ): Promise<ClientRequestReply | undefined> {
    const passedOn: ClientRequestArgs & PassedOn = { ...request, isPassedOn: true };
    return this.env.rpc.call(server, 'ClientRequest', passedOn, { timeout: 400 });
  }
}
