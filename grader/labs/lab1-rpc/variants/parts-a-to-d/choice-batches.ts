/**
 * A correct program whose client retries only one call per server at a time, and whose server
 * executes calls in batches, newest first, with one save per batch.
 */
import type { Millis, NodeId } from '#harness';
import { startWith } from '../../../../../labs/lab1-rpc/node.ts';
import type { Result, Step } from '../../../../../labs/lab1-rpc/types.ts';
import { RpcClient, type OpenCall } from '../../../../../solutions/lab1-rpc/client.ts';
import { parts } from '../../../../../solutions/lab1-rpc/index.ts';
import { AtMostOnceServer, type Call } from '../../../../../solutions/lab1-rpc/server.ts';

/**
 * Probes a silent server with one call after another, and resends the rest once it replies. For
 * `keeps-trying`, "any message to the server counts, such as … a request for a different call".
 */
class Client extends RpcClient {
  readonly #probed = new Set<NodeId>();

  /** A4: retries need no jitter in "a call's first half second". */
  protected override nextPause(attempt: number, timeout: Millis, jitter: number): Millis {
    return attempt < 4 ? 32 * 2 ** attempt : super.nextPause(attempt - 4, timeout, jitter);
  }

  /** The pending calls to a server, starting with the least recently sent. */
  #listCalls(to: NodeId): OpenCall[] {
    const calls = [...this.open.values()].filter((call) => call.to === to);
    return calls.toSorted((a, b) => a.lastTry - b.lastTry);
  }

  protected override async sendWithRetries(call: OpenCall): Promise<void> {
    const { to } = call;
    this.send(call);
    if (this.#probed.has(to)) return;
    this.#probed.add(to);
    for (let attempt = 0; this.#listCalls(to).length > 0; attempt++) {
      await this.env.sleep(this.nextPause(attempt, 250, this.env.random()));
      const [next] = this.#listCalls(to);
      if (next) this.send(next);
    }
    this.#probed.delete(to);
  }

  protected override updateTimeout(answered: OpenCall): void {
    for (const call of this.#listCalls(answered.to))
      if (call !== answered && call.lastTry < this.env.now() - 250) this.send(call);
  }
}

/** B3: "You may save a batch of calls together." */
class Server extends AtMostOnceServer {
  readonly #ready: (readonly [Call, Step])[] = [];
  #duplicates: Call[] = [];

  /** It is up to a server "whether it replies to a duplicate" of a call in progress. */
  protected override isInProgress(call: Call): boolean {
    if (!super.isInProgress(call)) return false;
    this.#duplicates.push(call);
    return true;
  }

  protected override reply(call: Call, result: Result): void {
    const waiting = this.#duplicates.filter(({ id }) => id === call.id);
    this.#duplicates = this.#duplicates.filter(({ id }) => id !== call.id);
    for (const one of [call, ...waiting]) super.reply(one, result);
  }

  protected override async work(call: Call): Promise<void> {
    this.markStarted(call);
    const step = await this.service.begin(call.method, call.args);
    if (this.#ready.unshift([call, step]) > 1) return;
    await this.env.sleep(5);
    this.#executeBatch();
  }

  #executeBatch(): void {
    let [books, memory] = [this.loadBooks(), this.loadMemory()];
    // B3 lets a server run "a batch more than once before saving it", in different orders.
    this.#ready.reduceRight((trial, [, step]) => step(trial).books, books);
    const replies = this.#ready.splice(0).map(([call, step]) => {
      const after = step(books);
      const result: Result = { status: 'ok', value: after.value };
      [books, memory] = [after.books, this.memoryAfter(memory, call, result)];
      this.markEnded(call);
      return { call, result };
    });
    this.save(books, memory);
    for (const { call, result } of replies) this.reply(call, result);
  }
}

export const start = startWith({
  ...parts,
  createClient: (env) => new Client(env),
  createServer: (env, service) => new Server(env, service).serve(),
});
