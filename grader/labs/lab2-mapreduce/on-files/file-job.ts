/** The `Job` that workers call when the inputs are local files. */
import type { Env, LifeHandle, Millis } from '#harness';
import type { App } from '../../../../labs/lab2-mapreduce/apps.ts';
import type { Job, Key, Value } from '../../../../labs/lab2-mapreduce/types.ts';
import { measurePairs } from './job-size.ts';
import type { WorkerRole } from './roles.ts';

/** How long a worker may keep reducing before it yields to other events. */
const SLICE: Millis = 20;

export function createFileJob(
  env: Env,
  life: LifeHandle,
  app: App,
  { pieces, reducers }: Pick<WorkerRole, 'pieces' | 'reducers'>,
): Job {
  let pausedAt = env.now();
  const pause = async (): Promise<void> => {
    await env.sleep(0);
    pausedAt = env.now();
  };
  return Object.freeze({
    inputs: Object.freeze(pieces.map(({ name }) => name)),
    reducers,
    partition: (key: Key) => app.partition(key, reducers),
    async map(input: string, text: string) {
      await pause();
      const pairs = app.map(input, text);
      life.probe('mapped', { input, size: measurePairs(pairs) });
      await pause();
      return pairs;
    },
    async reduce(key: Key, values: readonly Value[]) {
      if (env.now() - pausedAt > SLICE) await pause();
      return app.reduce(key, values);
    },
  });
}
