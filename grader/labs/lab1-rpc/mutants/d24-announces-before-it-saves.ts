import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab1-rpc/node.ts';
import type { RequestMessage, Result } from '../../../../labs/lab1-rpc/types.ts';
import { DurableRpcClient } from '../../../../solutions/lab1-rpc/durable-client.ts';
import { parts } from '../../../../solutions/lab1-rpc/index.ts';
import { AtMostOnceServer } from '../../../../solutions/lab1-rpc/server.ts';

export const declaration = defineMutant({
  mistake: 'A client tells the server that a call is settled before it has saved the outcome.',
  killers: ['1d-intent'],
  rule: 'answers-eventually',
});

class Mutant extends DurableRpcClient {
  protected override finish(intent: string, outcome: Result): void {
    const call = this.findIntent(intent);
    if (call?.status === 'unfinished' && this.listUnfinished().length === 1) {
      // The solution has no message for the watermark alone, so this repeats the request.
      const request = this.buildRequest(this.callFor(intent, call));
      this.env.net.send(call.to, { ...request, extra: { settled: this.memory.nextNumber } });
    }
    super.finish(intent, outcome);
  }
}

/** A correct server that acts on such an announcement right away. */
class Server extends AtMostOnceServer {
  protected override receiveRequest(request: RequestMessage, from: NodeId): void {
    const call = this.parseCall(request, from);
    const memory = this.loadMemory();
    const record = call && memory[call.client];
    if (!call || !record || call.number >= call.settled) return super.receiveRequest(request, from);
    this.env.disk.save({ memory: { ...memory, [call.client]: this.forget(record, call.settled) } });
  }
}

export const start = startWith({
  ...parts,
  createServer: (env, service) => new Server(env, service).serve(),
  createDurableClient: (env) => {
    const client = new Mutant(env);
    client.resumeUnfinished();
    return client;
  },
});
