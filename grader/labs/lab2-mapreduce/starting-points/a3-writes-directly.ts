/** Starting point for step A3: the output is written under its final name. */
import { startWith } from '../../../../labs/lab2-mapreduce/node.ts';
import { outputName } from '../../../../labs/lab2-mapreduce/types.ts';
import { Worker } from '../../../../solutions/lab2-mapreduce/worker.ts';
import { runOnOneWorker } from './b1-one-worker.ts';

export class DirectWriter extends Worker {
  protected override commit(partition: number, text: string): Promise<void> {
    return this.files.write(outputName(partition), text);
  }
}

export const start = startWith({
  createWorker: (env, job, files) => new DirectWriter(env, job, files).start(),
  runJob: runOnOneWorker,
});
