/** A correct program that is late to assign tasks, start backups, give up on workers and save. */
import type { Millis, NodeId } from '#harness';
import { startWith } from '../../../../../labs/lab2-mapreduce/node.ts';
import { SILENCE } from '../../../../../labs/lab2-mapreduce/types.ts';
import { Coordinator, type Task } from '../../../../../solutions/lab2-mapreduce/coordinator.ts';
import { Worker } from '../../../../../solutions/lab2-mapreduce/worker.ts';

const IDLE_PAUSE: Millis = 299;

class SlowCoordinator extends Coordinator {
  protected override async keepBusy(worker: NodeId): Promise<void> {
    for (await this.env.sleep(IDLE_PAUSE); !this.isFinished();) {
      const task = this.chooseTask(worker);
      await (task ? this.assign(task, worker) : this.env.sleep(IDLE_PAUSE));
    }
  }

  /** Tasks may run in any order, so this picks the last one first. */
  protected override chooseTask(worker: NodeId): Task | undefined {
    const tasks = this.mayReduce() ? this.reduces : this.maps;
    const waiting = tasks.findLast((task) => !task.completedBy && task.attempts.size === 0);
    return waiting ?? super.chooseTask(worker);
  }

  /** D1: "The time limit leaves room to wait for the length of one task, but not two." */
  protected override needsBackup({ kind, attempts }: Task): boolean {
    const durations = this.durations[kind];
    const median = durations.toSorted((a, b) => a - b)[Math.floor(durations.length / 2)] ?? 0;
    const age = this.env.now() - Math.min(...attempts.values());
    return attempts.size === 1 && age > Math.max(600, median);
  }

  protected override isSilent(since: Millis): boolean {
    return this.env.now() - since >= 10 * SILENCE;
  }

  protected override saveJournal(): void {
    void this.env.sleep(450).then(() => super.saveJournal());
  }
}

/** Fetches one output at a time, and skips a source that has just failed to answer. */
class SlowWorker extends Worker {
  #last: Promise<unknown> = Promise.resolve();
  readonly #failedAt = new Map<NodeId, Millis>();

  protected override fetch(map: number, partition: number, source: NodeId): Promise<string | null> {
    const text = this.#last.then(async () => {
      if (this.outputs.has(map)) return super.fetch(map, partition, source);
      if (this.#failedAt.get(source) === this.env.now()) return null;
      const reply = await this.env.rpc.call(source, 'Fetch', { map, partition });
      if (reply === undefined) this.#failedAt.set(source, this.env.now());
      return reply ?? null;
    });
    this.#last = text;
    return text;
  }
}

export const start = startWith({
  createWorker: (env, job, files) => new SlowWorker(env, job, files).start(),
  runJob: (env, plan, workers) => new SlowCoordinator(env, plan, workers).run(),
});
