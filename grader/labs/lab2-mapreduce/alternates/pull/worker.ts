import type { Args, Method, NodeId, Reply } from '#harness';
import {
  outputName,
  type Files,
  type Job,
  type Pair,
} from '../../../../../labs/lab2-mapreduce/types.ts';
import type { PullEnv, PullProtocol, Source, Task } from './protocol.ts';
import { groupByKey, partitionPairs } from './tasks.ts';

/** How often an idle worker polls for a task, in ms. */
const ASK_EVERY = 20;
/** The heartbeat interval, in ms. */
const REPORT_LIFE_EVERY = 100;
/** The timeouts for successive attempts to fetch map output, in ms. */
const FETCH_TIMEOUTS = [100, 200, 400, 800, 1600];

/** Does one task at a time, and asks for the next one when it is idle. */
class Worker {
  readonly #env: PullEnv;
  readonly #job: Job;
  readonly #files: Files;
  readonly #coordinator: NodeId;
  readonly #life: number;
  #attempts = 0;
  /** Map output, indexed by map task and then by partition. */
  readonly #outputs = new Map<number, readonly (readonly Pair[])[]>();

  constructor(env: PullEnv, job: Job, files: Files, coordinator: NodeId) {
    this.#env = env;
    this.#job = job;
    this.#files = files;
    this.#coordinator = coordinator;
    this.#life = Number(env.disk.load('memory') ?? 0) + 1;
    env.disk.save({ memory: this.#life });
  }

  start(): void {
    this.#env.rpc.handle('Fetch', ({ life, map, partition }) =>
      life === this.#life ? (this.#outputs.get(map)?.[partition] ?? null) : null,
    );
    this.#env.spawn('work', () => this.#work());
    this.#env.spawn('report life', () => this.#reportLife());
  }

  async #work(): Promise<void> {
    const life = this.#life;
    for (;;) {
      const task = await this.#callUntilReply('AskForTask', { life });
      if (task) {
        const missing = await (task.kind === 'map' ? this.#map(task) : this.#reduce(task));
        await this.#callUntilReply('ReportTask', { life, task, missing });
      } else await this.#env.sleep(ASK_EVERY);
    }
  }

  async #reportLife(): Promise<void> {
    for (;;) {
      const timeout = REPORT_LIFE_EVERY;
      void this.#env.rpc.call(this.#coordinator, 'ReportLife', { life: this.#life }, { timeout });
      await this.#env.sleep(REPORT_LIFE_EVERY);
    }
  }

  /** Calls the coordinator until it replies. The timeout grows, in case the network is slow. */
  async #callUntilReply<M extends Method<PullProtocol>>(
    method: M,
    args: Args<PullProtocol, M>,
  ): Promise<Reply<PullProtocol, M>> {
    for (let timeout = 50; ; timeout = Math.min(2 * timeout, 1000)) {
      const reply = await this.#env.rpc.call(this.#coordinator, method, args, { timeout });
      if (reply !== undefined) return reply;
    }
  }

  async #map({ index }: Task): Promise<readonly number[]> {
    const input = this.#job.inputs[index] ?? '';
    const pairs = await this.#job.map(input, await this.#files.read(input));
    this.#outputs.set(index, partitionPairs(pairs, this.#job));
    return [];
  }

  /** Returns the map tasks whose output is missing. If there are any, nothing is written. */
  async #reduce({ index, sources }: Task): Promise<readonly number[]> {
    const parts = await Promise.all(sources.map((source, map) => this.#fetch(source, map, index)));
    const missing = [...parts.keys()].filter((map) => !parts[map]);
    if (missing.length > 0) return missing;
    let lines = '';
    for (const [key, values] of groupByKey(parts.flatMap((part) => part ?? [])))
      lines += `${key} ${await this.#job.reduce(key, values)}\n`;
    // This name is unique across workers, restarts and attempts.
    const temporary = `tmp-${this.#env.id}-${this.#life}-${++this.#attempts}`;
    await this.#files.write(temporary, lines);
    await this.#files.rename(temporary, outputName(index));
    return [];
  }

  async #fetch(source: Source, map: number, partition: number): Promise<readonly Pair[] | null> {
    const own = this.#outputs.get(map)?.[partition];
    if (own) return own;
    for (const timeout of FETCH_TIMEOUTS) {
      const args = { life: source.life, map, partition };
      const part = await this.#env.rpc.call(source.worker, 'Fetch', args, { timeout });
      if (part !== undefined) return part;
    }
    return null;
  }
}

export function createWorker(env: PullEnv, job: Job, files: Files, coordinator: NodeId): void {
  new Worker(env, job, files, coordinator).start();
}
