/** Parts A to C. A worker runs the tasks assigned to it and stores its map output. */
import type { Millis, NodeId } from '#harness';
import type { MapReduceEnv, Progress } from './protocol.ts';
import { groupByKey, partitionPairs } from './tasks.ts';
import {
  outputName,
  type Files,
  type Job,
  type Pair,
} from '../../../../../labs/lab2-mapreduce/types.ts';

/** Must be shorter than the coordinator's timeout, or the reply comes too late. */
const STILL_RUNNING_AFTER: Millis = 200;
const FETCH_TIMEOUT: Millis = 1000;
const FETCH_TRIES = 3;

/** Fetches map output from the workers that have it. */
class Fetcher {
  private readonly env: MapReduceEnv;
  private readonly coordinator: NodeId;
  /** The sources to reach through the coordinator. */
  private readonly relayed = new Set<NodeId>();

  constructor(env: MapReduceEnv, coordinator: NodeId) {
    this.env = env;
    this.coordinator = coordinator;
  }

  /** Returns a map task's pairs for one reduce task, as JSON, or null if they are missing. */
  async fetch(source: NodeId, map: number, partition: number): Promise<string | null> {
    const options = { timeout: FETCH_TIMEOUT };
    for (let tries = 0; tries < FETCH_TRIES; tries++) {
      const isRelayed = this.relayed.has(source);
      const text = isRelayed
        ? await this.env.rpc.call(this.coordinator, 'Relay', { source, map, partition }, options)
        : await this.env.rpc.call(source, 'Fetch', { map, partition }, options);
      if (text !== undefined) return text;
      // Switch to the route that this request didn't take.
      if (isRelayed) this.relayed.delete(source);
      else this.relayed.add(source);
    }
    return null;
  }
}

export function createWorker(env: MapReduceEnv, job: Job, files: Files, coordinator: NodeId): void {
  /** `outputs[map][partition]`: the pairs of a map task for one reduce task, as JSON. */
  const outputs: (readonly string[])[] = [];
  const fetcher = new Fetcher(env, coordinator);
  /** The attempts that have started on this worker, by task name. */
  const attempts = new Map<string, Promise<Progress>>();

  /** Starts a task, or joins the attempt that an earlier request started. */
  async function runOnce(name: string, run: () => Promise<Progress>): Promise<Progress> {
    const attempt = attempts.get(name) ?? run();
    attempts.set(name, attempt);
    const stillRunning = env.sleep(STILL_RUNNING_AFTER).then(() => ({ completed: false }));
    const progress: Progress = await Promise.race([attempt, stillRunning]);
    // This reply reports the failure, so the next request can start over with new sources.
    if (progress.missing) attempts.delete(name);
    return progress;
  }

  async function runMap(map: number): Promise<Progress> {
    const input = job.inputs[map] ?? '';
    const pairs = await job.map(input, await files.read(input));
    outputs[map] = partitionPairs(pairs, job).map((part) => JSON.stringify(part));
    return { completed: true };
  }

  async function runReduce(partition: number, sources: readonly NodeId[]): Promise<Progress> {
    const fetches = sources.map((source, map) => fetcher.fetch(source, map, partition));
    const texts = await Promise.all(fetches);
    if (!texts.every((text) => text !== null)) {
      const wanted = sources.map((source, map) => ({ map, source }));
      return { completed: false, missing: wanted.filter(({ map }) => texts[map] === null) };
    }
    const pairs = texts.flatMap((text) => JSON.parse(text) as Pair[]);
    let lines = '';
    for (const [key, values] of groupByKey(pairs))
      lines += `${key} ${await job.reduce(key, values)}\n`;
    // Each attempt writes its own file, and the rename publishes that file atomically.
    const temporary = `tmp-${env.id}-${env.random()}`;
    await files.write(temporary, lines);
    await files.rename(temporary, outputName(partition));
    return { completed: true };
  }

  env.rpc.handle('Map', ({ map }) => runOnce(`map ${map}`, () => runMap(map)));
  env.rpc.handle('Reduce', ({ partition, sources }) =>
    runOnce(`reduce ${partition}`, () => runReduce(partition, sources)),
  );
  env.rpc.handle('Fetch', ({ map, partition }) => outputs[map]?.[partition] ?? null);
}
