import type { Plain } from '#harness';
import type { Index } from '#lab3';
import type { ClientRequestArgs, ClientRequestReply } from '../../../../../labs/lab4-kv/types.ts';
import { ReadIndexServer } from '../../../../../solutions/lab4-kv/reads.ts';
import { startWithReadIndexServer } from '../../mutants/shared/start-with.ts';

/** Reads go through the log until a new leader can provide a read index. */
class Variant extends ReadIndexServer {
  protected override async onClientRequest(
    request: ClientRequestArgs,
  ): Promise<ClientRequestReply> {
    const reply = await super.onClientRequest(request);
    const isMissing = request.operation.op === 'get' && reply.status === 'unknown';
    return isMissing
      ? this.submit<ClientRequestReply>(request as Plain & ClientRequestArgs)
      : reply;
  }

  protected override askRaft(): Promise<Index | undefined> {
    return this.replica.readIndex();
  }
}

export const start = startWithReadIndexServer(Variant);
