/** A correct program that is as eager and sends as many messages as the contract allows. */
import type { Millis, NodeId } from '#harness';
import { startWith } from '../../../../../labs/lab2-mapreduce/node.ts';
import { Coordinator, type Task } from '../../../../../solutions/lab2-mapreduce/coordinator.ts';
import type { Progress } from '../../../../../solutions/lab2-mapreduce/protocol.ts';
import { Worker } from '../../../../../solutions/lab2-mapreduce/worker.ts';

const POLL_EVERY: Millis = 10;

class EagerCoordinator extends Coordinator {
  /** Pings every worker all the time, whether or not it has a task. */
  protected override keepBusy(worker: NodeId): Promise<void> {
    this.env.spawn(`pings of ${worker}`, async () => {
      for (; ; await this.env.sleep(POLL_EVERY))
        await this.env.rpc.call(worker, 'Fetch', { map: -1, partition: 0 }, { timeout: 50 });
    });
    return super.keepBusy(worker);
  }

  /** As in the paper, idle workers start backups as soon as no task is waiting. */
  protected override needsBackup({ attempts }: Task): boolean {
    return attempts.size === 1;
  }
}

/** Answers "not yet" almost at once, and saves its map output so that it survives a crash. */
class EagerWorker extends Worker {
  override start(): void {
    const saved = (this.env.disk.load('memory') ?? []) as [number, string[]][];
    for (const [map, output] of saved) this.outputs.set(map, output);
    super.start();
  }

  protected override report(name: string, run: () => Promise<Progress>): Promise<Progress> {
    const unfinished = this.env.sleep(POLL_EVERY).then((): Progress => ({ completed: false }));
    return Promise.race([this.startOnce(name, run), unfinished]);
  }

  protected override async runMap(map: number): Promise<Progress> {
    if (this.outputs.has(map)) return { completed: true };
    const progress = await super.runMap(map);
    this.env.disk.save({ memory: [...this.outputs] });
    return progress;
  }
}

export const start = startWith({
  createWorker: (env, job, files) => new EagerWorker(env, job, files).start(),
  runJob: (env, plan, workers) => new EagerCoordinator(env, plan, workers).run(),
});
