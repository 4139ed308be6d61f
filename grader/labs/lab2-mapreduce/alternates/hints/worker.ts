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

const STILL_RUNNING_AFTER: Millis = 200;
const FETCH_TIMEOUT: Millis = 1000;
const FETCH_TRIES = 3;

function createRunOnce(env: MapReduceEnv) {
  /** The tasks that have started, by name. */
  const started = new Map<string, Promise<Progress>>();

  /** Starts a task, or waits for the attempt that has already started. */
  async function runOnce(name: string, run: () => Promise<Progress>): Promise<Progress> {
    const attempt = started.get(name) ?? run();
    started.set(name, attempt);
    const stillRunning = env.sleep(STILL_RUNNING_AFTER).then(() => ({ completed: false }));
    const progress: Progress = await Promise.race([attempt, stillRunning]);
    if (progress.missing !== undefined) started.delete(name);
    return progress;
  }

  return runOnce;
}

function createFetchPairs(env: MapReduceEnv, coordinator: NodeId) {
  /** The sources to fetch from through the coordinator. */
  const relayed = new Set<NodeId>();

  async function fetchPairs(
    source: NodeId,
    map: number,
    partition: number,
  ): Promise<string | null> {
    const options = { timeout: FETCH_TIMEOUT };
    for (let tries = 0; tries < FETCH_TRIES; tries++) {
      const isRelayed = relayed.has(source);
      const text = await (isRelayed
        ? env.rpc.call(coordinator, 'Relay', { source, map, partition }, options)
        : env.rpc.call(source, 'Fetch', { map, partition }, options));
      if (text !== undefined) return text;
      if (isRelayed) relayed.delete(source);
      else relayed.add(source);
    }
    return null;
  }

  return fetchPairs;
}

export function createWorker(env: MapReduceEnv, job: Job, files: Files, coordinator: NodeId): void {
  /** `outputs[map][partition]`: the pairs of a map task for one reduce task, as JSON. */
  const outputs: (readonly string[])[] = [];
  const runOnce = createRunOnce(env);
  const fetchPairs = createFetchPairs(env, coordinator);

  async function runMap(map: number): Promise<Progress> {
    const input = job.inputs[map] ?? '';
    const pairs = await job.map(input, await files.read(input));
    outputs[map] = partitionPairs(pairs, job).map((part) => JSON.stringify(part));
    return { completed: true };
  }

  async function runReduce(partition: number, sources: readonly NodeId[]): Promise<Progress> {
    const texts = await Promise.all(
      sources.map((source, map) => fetchPairs(source, map, partition)),
    );
    const missing = sources.flatMap((source, map) => (texts[map] === null ? { map, source } : []));
    if (missing.length > 0) return { completed: false, missing };

    const pairs = texts.flatMap((text) => JSON.parse(text ?? '[]') as Pair[]);
    let lines = '';
    for (const [key, values] of groupByKey(pairs))
      lines += `${key} ${await job.reduce(key, values)}\n`;
    const temporary = `tmp-${env.id}-${env.random()}`;
    await files.write(temporary, lines);
    await files.rename(temporary, outputName(partition));
    return { completed: true };
  }

  env.rpc.handle('Map', ({ map }) => runOnce(`map ${map}`, () => runMap(map)));
  env.rpc.handle('Fetch', ({ map, partition }) => outputs[map]?.[partition] ?? null);
  env.rpc.handle('Reduce', ({ partition, sources }) =>
    runOnce(`reduce ${partition}`, () => runReduce(partition, sources)),
  );
}
