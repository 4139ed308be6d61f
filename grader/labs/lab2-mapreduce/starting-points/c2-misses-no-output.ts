/**
 * Starting point for step C2: an unresponsive worker's task is reassigned, but lost map output
 * isn't rebuilt.
 */
import { startWith } from '../../../../labs/lab2-mapreduce/node.ts';
import { Coordinator } from '../../../../solutions/lab2-mapreduce/coordinator.ts';
import { FirstWorker } from './c1-trusts-all-workers.ts';

class FirstCoordinator extends Coordinator {
  protected override markOutputLost(): void {}

  protected override needsBackup(): boolean {
    return false;
  }
}

export const start = startWith({
  createWorker: (env, job, files) => new FirstWorker(env, job, files).start(),
  runJob: (env, plan, workers) => new FirstCoordinator(env, plan, workers).run(),
});
