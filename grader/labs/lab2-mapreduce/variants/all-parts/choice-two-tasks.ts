/** A correct program whose workers run two tasks at a time, and never relay map output. */
import type { NodeId } from '#harness';
import { startWith } from '../../../../../labs/lab2-mapreduce/node.ts';
import { Coordinator } from '../../../../../solutions/lab2-mapreduce/coordinator.ts';
import { Worker } from '../../../../../solutions/lab2-mapreduce/worker.ts';

class TwoTaskCoordinator extends Coordinator {
  /** The second loop starts later, so that every worker gets a first task. */
  protected override keepBusy(worker: NodeId): Promise<void> {
    this.env.spawn(`second tasks of ${worker}`, async () => {
      await this.env.sleep(1);
      await super.keepBusy(worker);
    });
    return super.keepBusy(worker);
  }
}

export const start = startWith({
  createWorker: (env, job, files) => new Worker(env, job, files).start(),
  runJob: (env, plan, workers) => new TwoTaskCoordinator(env, plan, workers).run(),
});
