/** A server that does not lead asks the others, one after the other. */
import type { NodeId } from '#harness';
import type { CreateRaft } from '#lab3';
import type {
  ClientRequestArgs,
  ClientRequestReply,
  ServerEnv,
} from '../../../../../labs/lab4-kv/types.ts';
import { KvServer } from '../../../../../solutions/lab4-kv/server.ts';

/** A field of its own: a server has sent this request. */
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
      // A server that is silent may have executed it, so nobody else is asked.
      if (passed?.status !== 'not-leader') return passed ?? { status: 'unknown' };
    }
    // Not `not-leader`: a second copy of what was passed on may still be on its way.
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
