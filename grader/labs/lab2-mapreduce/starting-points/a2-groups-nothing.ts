/**
 * Starting point for step A2: each pair is reduced separately, without grouping or sorting, and the
 * output is written directly under its final name.
 */
import { startWith } from '../../../../labs/lab2-mapreduce/node.ts';
import type { Pair } from '../../../../labs/lab2-mapreduce/types.ts';
import { DirectWriter } from './a3-writes-directly.ts';
import { runOnOneWorker } from './b1-one-worker.ts';

class FirstWorker extends DirectWriter {
  protected override async reduceAll(pairs: readonly Pair[]): Promise<string> {
    const lines: string[] = [];
    for (const pair of pairs) lines.push(await super.reduceAll([pair]));
    return lines.join('');
  }
}

export const start = startWith({
  createWorker: (env, job, files) => new FirstWorker(env, job, files).start(),
  runJob: runOnOneWorker,
});
