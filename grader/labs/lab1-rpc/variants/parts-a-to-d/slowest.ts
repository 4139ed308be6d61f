/**
 * A correct program that retries as rarely as the contract allows, with a slow server. Even without
 * faults, a call takes three seconds.
 */
import type { Millis } from '#harness';
import { startWith } from '../../../../../labs/lab1-rpc/node.ts';
import { MAX_SPAN, type ClientEnv, type Result } from '../../../../../labs/lab1-rpc/types.ts';
import { RpcClient, type OpenCall } from '../../../../../solutions/lab1-rpc/client.ts';
import { DurableRpcClient } from '../../../../../solutions/lab1-rpc/durable-client.ts';
import { parts } from '../../../../../solutions/lab1-rpc/index.ts';
import {
  AtMostOnceServer,
  type Call,
  type ClientRecord,
} from '../../../../../solutions/lab1-rpc/server.ts';

/**
 * Waits almost 2 s before each request, even the first. The first retry waits only half as long,
 * because the backoff rule requires the pauses to grow.
 */
async function askSlowly(env: ClientEnv, isOpen: () => boolean, send: () => void): Promise<void> {
  for (let tries = 0; ; tries++) {
    const longest: Millis = tries === 1 ? 950 : 2000;
    await env.sleep(longest - 100 * env.random());
    if (!isOpen()) return;
    send();
  }
}

class Client extends RpcClient {
  protected override sendWithRetries(call: OpenCall): Promise<void> {
    return askSlowly(this.env, this.isOpen.bind(this, call), this.send.bind(this, call));
  }
}

class DurableClient extends DurableRpcClient {
  protected override sendWithRetries(call: OpenCall): Promise<void> {
    return askSlowly(this.env, this.isOpen.bind(this, call), this.send.bind(this, call));
  }

  override async outcome(intent: string): Promise<Result> {
    const isKnown = this.findIntent(intent)?.status === 'finished';
    const outcome = await super.outcome(intent);
    if (isKnown) await this.env.sleep(900);
    return outcome;
  }
}

/**
 * Delays requests and replies, runs calls serially, and discards a client's old results only once
 * it has more than `MAX_SPAN` of them.
 */
class Server extends AtMostOnceServer {
  #queue: Promise<void> = Promise.resolve();

  protected override async work(call: Call): Promise<void> {
    this.markStarted(call);
    await this.env.sleep(500);
    await (this.#queue = this.#queue.then(() => super.work(call)));
  }

  protected override reply(call: Call, result: Result): void {
    void this.env.sleep(500).then(() => super.reply(call, result));
  }

  protected override forget(record: ClientRecord, watermark: number): ClientRecord {
    const trimmed = super.forget(record, watermark);
    const isFull = Object.keys(record.results).length > MAX_SPAN;
    return isFull ? trimmed : { ...trimmed, results: record.results };
  }
}

export const start = startWith({
  ...parts,
  createClient: (env) => new Client(env),
  createServer: (env, service) => new Server(env, service).serve(),
  createDurableClient: (env) => {
    const client = new DurableClient(env);
    client.resumeUnfinished();
    return client;
  },
});
