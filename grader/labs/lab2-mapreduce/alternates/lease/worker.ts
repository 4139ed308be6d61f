/** Reports to the coordinator periodically, and runs the tasks that are leased to it. */
import type { Millis, NodeId } from '#harness';
import {
  outputName,
  SILENCE,
  type Files,
  type Job,
  type Pair,
} from '../../../../../labs/lab2-mapreduce/types.ts';
import type { Kind, LeaseEnv, Loan, Run } from './protocol.ts';
import { groupByKey, partitionPairs } from './tasks.ts';

/** The interval between reports. Finishing a task also triggers one. */
const BEAT: Millis = 100;
/** How long a reduce task waits before it retries fetching map output. */
const PAUSE: Millis = 50;

class Worker {
  readonly #env: LeaseEnv;
  readonly #job: Job;
  readonly #files: Files;
  readonly #coordinator: NodeId;
  readonly #life: number;
  #reports = 0;
  readonly #running: { [K in Kind]?: { readonly task: number; readonly since: Millis } } = {};
  readonly #completed = { map: new Set<number>(), reduce: new Set<number>() };
  /** By map task, then by reduce task: pairs, as JSON. */
  readonly #outputs = new Map<number, Promise<readonly string[]>>();
  #holders: Loan['holders'] = [];

  constructor(env: LeaseEnv, job: Job, files: Files, coordinator: NodeId) {
    this.#env = env;
    this.#job = job;
    this.#files = files;
    this.#coordinator = coordinator;
    this.#life = env.random();
  }

  start(): void {
    this.#env.rpc.handle('Fetch', async ({ map, partition }) =>
      this.#completed.map.has(map) ? this.#readOutput(map, partition) : null,
    );
    this.#env.spawn('renew leases', async () => {
      for (;;) {
        // Report in the background, so that a slow reply can't delay the next lease renewal.
        this.#env.spawn('report', () => this.#report());
        await this.#env.sleep(BEAT);
      }
    });
  }

  async #report(): Promise<void> {
    const { map, reduce } = this.#completed;
    const loan = await this.#env.rpc.call(this.#coordinator, 'Report', {
      life: this.#life,
      number: ++this.#reports,
      running: { map: this.#describeRun('map'), reduce: this.#describeRun('reduce') },
      completed: { map: [...map], reduce: [...reduce] },
    });
    if (!loan) return;
    this.#holders = loan.holders;
    this.#begin('map', loan.running.map, (task) => this.#map(task));
    this.#begin('reduce', loan.running.reduce, (task) => this.#reduce(task));
  }

  #describeRun(kind: Kind): Run | null {
    const run = this.#running[kind];
    return run ? { task: run.task, age: this.#env.now() - run.since } : null;
  }

  #begin(kind: Kind, lent: Run | null, execute: (task: number) => Promise<unknown>): void {
    // The reply may be stale: we may have since started another task or finished this one.
    if (!lent || this.#running[kind] || this.#completed[kind].has(lent.task)) return;
    this.#running[kind] = { task: lent.task, since: this.#env.now() };
    this.#env.spawn(kind, async () => {
      await execute(lent.task);
      delete this.#running[kind];
      await this.#report();
    });
  }

  /** Runs a map task at most once. Later calls share the same promise. */
  #map(map: number): Promise<readonly string[]> {
    const known = this.#outputs.get(map);
    if (known) return known;
    const run = async (): Promise<readonly string[]> => {
      const input = this.#job.inputs[map] ?? '';
      const pairs = await this.#job.map(input, await this.#files.read(input));
      this.#completed.map.add(map);
      return partitionPairs(pairs, this.#job).map((part) => JSON.stringify(part));
    };
    const output = run();
    this.#outputs.set(map, output);
    return output;
  }

  async #readOutput(map: number, partition: number): Promise<string> {
    return (await this.#map(map))[partition] ?? '[]';
  }

  /** Starts fetching during the map phase, and reduces once all map output has arrived. */
  async #reduce(partition: number): Promise<void> {
    const { inputs } = this.#job;
    const parts = await Promise.all(inputs.map((_, map) => this.#fetch(map, partition)));
    const pairs = parts.flatMap((part) => JSON.parse(part) as Pair[]);
    let lines = '';
    for (const [key, values] of groupByKey(pairs))
      lines += `${key} ${await this.#job.reduce(key, values)}\n`;
    const draft = `draft-${partition}-${this.#env.id}-${this.#env.random()}`;
    await this.#files.write(draft, lines);
    await this.#files.rename(draft, outputName(partition));
    this.#completed.reduce.add(partition);
  }

  /**
   * Fetches map output from any worker that has it. If the workers that the coordinator lists don't
   * reply for two lease periods, assumes a network partition and reruns the map task locally.
   */
  async #fetch(map: number, partition: number): Promise<string> {
    let since = this.#env.now();
    while (this.#env.now() - since < 2 * SILENCE) {
      const holders = this.#holders[map] ?? [];
      if (holders.length === 0) since = this.#env.now();
      for (const holder of holders) {
        const request = { map, partition };
        const timeout = SILENCE / 4;
        const part = await this.#env.rpc.call(holder, 'Fetch', request, { timeout });
        if (part) return part;
      }
      await this.#env.sleep(PAUSE);
    }
    return this.#readOutput(map, partition);
  }
}

export function createWorker(env: LeaseEnv, job: Job, files: Files, coordinator: NodeId): void {
  new Worker(env, job, files, coordinator).start();
}
