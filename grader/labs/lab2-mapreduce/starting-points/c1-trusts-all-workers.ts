/**
 * Starting point for step C1: workers are assumed not to crash, so tasks are never reassigned or
 * rerun.
 */
import { startWith } from '../../../../labs/lab2-mapreduce/node.ts';
import { Coordinator } from '../../../../solutions/lab2-mapreduce/coordinator.ts';
import { Worker } from '../../../../solutions/lab2-mapreduce/worker.ts';

/** Uses one temporary file per partition, which is safe only with one attempt per task. */
export class FirstWorker extends Worker {
  protected override temporaryName(partition: number): string {
    return `tmp-${partition}`;
  }
}

class FirstCoordinator extends Coordinator {
  protected override isSilent(): boolean {
    return false;
  }

  protected override markOutputLost(): void {}

  protected override needsBackup(): boolean {
    return false;
  }
}

export const start = startWith({
  createWorker: (env, job, files) => new FirstWorker(env, job, files).start(),
  runJob: (env, plan, workers) => new FirstCoordinator(env, plan, workers).run(),
});
