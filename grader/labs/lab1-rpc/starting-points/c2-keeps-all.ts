/** Starting point for step C2: results stay on disk forever, and requests have no watermark. */
import { startWith } from '../../../../labs/lab1-rpc/node.ts';
import type { Books, ClientEnv, RequestMessage } from '../../../../labs/lab1-rpc/types.ts';
import { RpcClient, type OpenCall } from '../../../../solutions/lab1-rpc/client.ts';
import {
  AtMostOnceServer,
  type ClientRecord,
  type Memory,
} from '../../../../solutions/lab1-rpc/server.ts';
import { laterParts } from './a1-skeleton.ts';

/** Omits the watermark, since seeing one in a timeline would give away the answer to step C2. */
export class ClientWithoutWatermark extends RpcClient {
  protected override buildRequest(call: OpenCall): RequestMessage {
    const { extra: _, ...request } = super.buildRequest(call);
    return request;
  }
}

export const createClient = (env: ClientEnv) => new ClientWithoutWatermark(env);

class KeepsAll extends AtMostOnceServer {
  protected override isSettled(): boolean {
    return false;
  }

  protected override forget(record: ClientRecord): ClientRecord {
    return record;
  }

  protected override save(books: Books, memory: Memory): void {
    const results = Object.entries(memory).map(([client, record]) => [client, record.results]);
    this.env.disk.save({ books, memory: Object.fromEntries(results) });
  }

  protected override loadMemory(): Memory {
    const memory = (this.env.disk.load('memory') ?? {}) as Record<string, ClientRecord['results']>;
    const records = Object.entries(memory).map(([client, results]) => [
      client,
      { settled: 0, results },
    ]);
    return Object.fromEntries(records);
  }
}

export const start = startWith({
  ...laterParts,
  createClient,
  createServer: (env, service) => new KeepsAll(env, service).serve(),
});
