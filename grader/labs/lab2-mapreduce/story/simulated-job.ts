/** A simulated worker's `job` object. It computes real results and charges simulated CPU time. */
import type { Env, LifeHandle, Millis } from '#harness';
import type { App } from '../../../../labs/lab2-mapreduce/apps.ts';
import type { Job, Key, Plan, Value } from '../../../../labs/lab2-mapreduce/types.ts';
import { assertTexts, assertValues } from './assert-arguments.ts';

/** The CPU time in ms for each input character mapped, and for each value reduced. */
export const COST = { character: 0.5, value: 4 } as const;
/** How often a busy worker yields to handle other events. */
const SLICE: Millis = 10;

/**
 * Uses `total` ms of CPU time, yielding about every 10 ms even on a slow node. A slow worker
 * therefore still answers messages, which distinguishes it from a dead one.
 */
async function consumeCpu(env: Env, total: Millis): Promise<void> {
  for (let left = total, slice = 1; left > 0;) {
    const began = env.now();
    const work = Math.min(slice, left);
    await env.work(work);
    left -= work;
    slice = Math.min(SLICE, (work * SLICE) / Math.max(0.001, env.now() - began));
    await env.sleep(0);
  }
}

export function createSimulatedJob(env: Env, life: LifeHandle, app: App, plan: Plan): Job {
  let runs = 0;
  return Object.freeze({
    inputs: Object.freeze([...plan.inputs]),
    reducers: plan.reducers,
    partition: Object.freeze((key: Key) => app.partition(key, plan.reducers)),
    map: Object.freeze(async (input: string, text: string) => {
      assertTexts('job.map', { input, text });
      const run = ++runs;
      life.probe('map', { run, input, length: text.length });
      await consumeCpu(env, text.length * COST.character);
      const pairs = app.map(input, text);
      life.probe('mapped', { run, input });
      return pairs;
    }),
    reduce: Object.freeze(async (key: Key, values: readonly Value[]) => {
      assertTexts('job.reduce', { key });
      assertValues(values);
      life.probe('reduce', { key, count: values.length });
      await consumeCpu(env, values.length * COST.value);
      const value = app.reduce(key, values);
      life.probe('reduced', { key, count: values.length });
      return value;
    }),
  });
}
