/** Starting point for step B3: each task is sent once, with a one-hour timeout. */
import type { NodeId } from '#harness';
import { startWith, type Parts } from '../../../../labs/lab2-mapreduce/node.ts';
import { Coordinator, type Task } from '../../../../solutions/lab2-mapreduce/coordinator.ts';
import type { Progress } from '../../../../solutions/lab2-mapreduce/protocol.ts';
import { Worker } from '../../../../solutions/lab2-mapreduce/worker.ts';

export class AskingOnceCoordinator extends Coordinator {
  protected override prepareRequest(
    { kind, index }: Task,
    worker: NodeId,
  ): () => Promise<Progress | undefined> {
    const { rpc } = this.env;
    const anHour = { timeout: 3_600_000 };
    const sources = this.maps.map((map) => map.completedBy ?? worker);
    return kind === 'map'
      ? () => rpc.call(worker, 'Map', { map: index }, anHour)
      : () => rpc.call(worker, 'Reduce', { partition: index, sources }, anHour);
  }

  protected override needsBackup(): boolean {
    return false;
  }
}

class ForgetfulWorker extends Worker {
  protected override report(name: string, run: () => Promise<Progress>): Promise<Progress> {
    return this.startOnce(name, run);
  }
}

export const createWorker: Parts['createWorker'] = (env, job, files) =>
  new ForgetfulWorker(env, job, files).start();

export const start = startWith({
  createWorker,
  runJob: (env, plan, workers) => new AskingOnceCoordinator(env, plan, workers).run(),
});
