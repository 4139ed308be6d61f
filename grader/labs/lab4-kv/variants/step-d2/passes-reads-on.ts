import type { Index } from '#lab3';
import type { ClientRequestArgs, ClientRequestReply } from '../../../../../labs/lab4-kv/types.ts';
import { ReadIndexServer } from '../../../../../solutions/lab4-kv/reads.ts';
import { startWithReadIndexServer } from '../../mutants/shared/start-with.ts';

type PassedOn = { readonly isPassedOn?: boolean };

/** A follower forwards a read to the other servers in turn, and relays the first `ok` reply. */
class Variant extends ReadIndexServer {
  protected override async onClientRequest(
    request: ClientRequestArgs & PassedOn,
  ): Promise<ClientRequestReply> {
    const own = await super.onClientRequest(request);
    if (request.operation.op !== 'get' || request.isPassedOn || own.status === 'ok') return own;
    const args: ClientRequestArgs & PassedOn = { ...request, isPassedOn: true };
    for (const peer of this.peers) {
      const reply = await this.env.rpc.call(peer, 'ClientRequest', args, { timeout: 300 });
      if (reply?.status === 'ok') return reply;
    }
    return { status: 'unknown' };
  }

  protected override findReadIndex(): Promise<Index | undefined> {
    return this.askRaft();
  }
}

export const start = startWithReadIndexServer(Variant);
