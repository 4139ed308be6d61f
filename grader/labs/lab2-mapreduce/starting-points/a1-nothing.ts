/** Starting point for step A1: one worker gets every task, and map tasks aren't implemented. */
import { todo } from '#harness';
import { startWith } from '../../../../labs/lab2-mapreduce/node.ts';
import { Worker } from '../../../../solutions/lab2-mapreduce/worker.ts';
import { runOnOneWorker } from './b1-one-worker.ts';

class FirstWorker extends Worker {
  protected override runMap(): never {
    return todo('A1');
  }
}

export const start = startWith({
  createWorker: (env, job, files) => new FirstWorker(env, job, files).start(),
  runJob: runOnOneWorker,
});
