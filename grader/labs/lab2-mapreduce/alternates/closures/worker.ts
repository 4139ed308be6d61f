/** Parts A and C. A worker runs its assigned tasks and keeps their map output in memory. */
import type { NodeId } from '#harness';
import type { MapReduceEnv, Progress } from './protocol.ts';
import { groupByKey, partitionPairs } from './tasks.ts';
import {
  outputName,
  SILENCE,
  type Files,
  type Job,
  type Pair,
} from '../../../../../labs/lab2-mapreduce/types.ts';

/** After this many ms, a worker replies "still running" to show that it is alive. */
const PATIENCE = 200;

/** JSON-encoded pairs, indexed by map task and then by partition. */
type Outputs = (readonly string[])[];

/** Fetches one partition of map output. Returns null if `source` is unreachable or lacks it. */
async function fetch(
  env: MapReduceEnv,
  outputs: Outputs,
  { source, map, partition }: { source: NodeId; map: number; partition: number },
): Promise<string | null> {
  // Prefer a local copy: we may have rerun this map task because `source` was unreachable.
  const own = outputs[map]?.[partition];
  if (own !== undefined) return own;
  const start = env.now();
  while (env.now() - start < SILENCE) {
    const text = await env.rpc.call(source, 'Fetch', { map, partition }, { timeout: 250 });
    if (text !== undefined) return text;
  }
  return null;
}

async function writeOutput(
  env: MapReduceEnv,
  job: Job,
  files: Files,
  { partition, pairs }: { partition: number; pairs: readonly Pair[] },
): Promise<void> {
  let lines = '';
  for (const [key, values] of groupByKey(pairs))
    lines += `${key} ${await job.reduce(key, values)}\n`;
  const temporary = `tmp-${partition}-${env.id}-${env.random()}`;
  await files.write(temporary, lines);
  await files.rename(temporary, outputName(partition));
}

export function createWorker(env: MapReduceEnv, job: Job, files: Files): void {
  const outputs: Outputs = [];
  /** The tasks that this worker has started, by name. */
  const started = new Map<string, Promise<Progress>>();

  /** Starts a task, or joins it if it was started already. */
  function join(name: string, start: () => Promise<Progress>): Promise<Progress> {
    const task = started.get(name) ?? start();
    started.set(name, task);
    return Promise.race([task, env.sleep(PATIENCE).then(() => ({ completed: false }))]);
  }

  async function runMap(map: number): Promise<Progress> {
    const input = job.inputs[map] ?? '';
    const pairs = await job.map(input, await files.read(input));
    outputs[map] = partitionPairs(pairs, job).map((part) => JSON.stringify(part));
    return { completed: true };
  }

  async function runReduce(partition: number, sources: readonly NodeId[]): Promise<Progress> {
    const texts = await Promise.all(
      sources.map((source, map) => fetch(env, outputs, { source, map, partition })),
    );
    const missing = sources.flatMap((source, map) => (texts[map] ? [] : [{ map, source }]));
    if (missing.length > 0) {
      started.delete(`reduce ${partition}`);
      return { completed: false, missing };
    }
    const pairs = texts.flatMap((text) => JSON.parse(text ?? '[]') as Pair[]);
    await writeOutput(env, job, files, { partition, pairs });
    return { completed: true };
  }

  env.rpc.handle('Map', ({ map }) => join(`map ${map}`, () => runMap(map)));
  env.rpc.handle('Reduce', ({ partition, sources }) =>
    join(`reduce ${partition}`, () => runReduce(partition, sources)),
  );
  env.rpc.handle('Fetch', ({ map, partition }) => outputs[map]?.[partition] ?? null);
}
