import type { Millis, NodeId } from '#harness';
import { SILENCE, type Plan } from '../../../../../labs/lab2-mapreduce/types.ts';
import type { PullEnv, Source, Task } from './protocol.ts';

/** How long a task must run before the coordinator may give a backup copy to a second worker. */
const BACKUP_AFTER: Millis = 500;

/** The coordinator's record of a worker's latest incarnation. */
interface Life extends Source {
  lastReport: Millis;
  /** The current task. Kept until the worker reports back, so a retry gets the same task. */
  running?: { readonly task: Task; readonly since: Millis } | undefined;
  /** For each map output on this worker, the workers that failed to fetch it. */
  readonly outputs: Map<number, Set<NodeId>>;
}

/** A passive coordinator that workers poll. It forgets a restarted worker's task and map output. */
class Coordinator {
  readonly #env: PullEnv;
  readonly #plan: Plan;
  readonly #lives = new Map<NodeId, Life>();
  readonly #reduced = new Set<number>();

  constructor(env: PullEnv, plan: Plan) {
    this.#env = env;
    this.#plan = plan;
  }

  async run(): Promise<void> {
    const { rpc } = this.#env;
    rpc.handle('ReportLife', ({ life }, from) => {
      this.#updateLife(from, life);
      return true;
    });
    rpc.handle('AskForTask', ({ life }, from) => {
      const worker = this.#updateLife(from, life);
      return worker ? this.#giveTask(worker) : null;
    });
    rpc.handle('ReportTask', ({ life, task, missing }, from) => {
      const worker = this.#updateLife(from, life);
      if (worker) this.#endTask(worker, task, missing);
      return true;
    });
    while (this.#reduced.size < this.#plan.reducers) await this.#env.sleep(5);
  }

  /** Returns undefined if the message is from an earlier incarnation of the worker. */
  #updateLife(worker: NodeId, number: number): Life | undefined {
    const lastReport = this.#env.now();
    let life = this.#lives.get(worker);
    if (life && life.life > number) return undefined;
    if (life?.life !== number) life = { worker, life: number, lastReport, outputs: new Map() };
    life.lastReport = lastReport;
    this.#lives.set(worker, life);
    return life;
  }

  #endTask(worker: Life, task: Task, missing: readonly number[]): void {
    if (worker.running && isSameTask(worker.running.task, task)) worker.running = undefined;
    for (const map of missing) {
      const source = task.sources[map];
      const holder = this.#lives.get(source?.worker ?? '');
      if (holder?.life === source?.life) holder?.outputs.get(map)?.add(worker.worker);
    }
    if (missing.length > 0) return;
    if (task.kind === 'reduce') this.#reduced.add(task.index);
    else if (!worker.outputs.has(task.index)) worker.outputs.set(task.index, new Set());
  }

  #giveTask(worker: Life): Task | null {
    if (!worker.running) {
      const task = this.#chooseTask(this.#listOpenTasks(worker));
      if (task) worker.running = { task, since: this.#env.now() };
    }
    return worker.running?.task ?? null;
  }

  /** Lists map tasks whose output this worker can't fetch or, if there are none, reduce tasks. */
  #listOpenTasks(worker: Life): readonly Task[] {
    const reduces = Array.from({ length: this.#plan.reducers }, (_, index) => index).filter(
      (index) => !this.#reduced.has(index),
    );
    if (reduces.length === 0) return [];
    const found = this.#plan.inputs.map((_, map) => this.#findSource(map, worker));
    const sources = found.filter((source) => source !== undefined);
    if (sources.length === found.length)
      return reduces.map((index) => ({ kind: 'reduce', index, sources }));
    return [...found.keys()]
      .filter((map) => !found[map])
      .map((index) => ({ kind: 'map', index, sources: [] }));
  }

  #findSource(map: number, reader: Life): Source | undefined {
    const holder = this.#listAlive().find(
      ({ outputs }) => outputs.get(map)?.has(reader.worker) === false,
    );
    return holder && { worker: holder.worker, life: holder.life };
  }

  /** Picks a task that no live worker is running, or else a straggler that has no backup yet. */
  #chooseTask(open: readonly Task[]): Task | undefined {
    const running = this.#listAlive().flatMap((life) => life.running ?? []);
    const listStarts = (task: Task): readonly Millis[] =>
      running.filter((other) => isSameTask(other.task, task)).map(({ since }) => since);
    const latest = this.#env.now() - BACKUP_AFTER;
    return (
      open.find((task) => listStarts(task).length === 0) ??
      open.find((task) => {
        const [first = 0, ...others] = listStarts(task);
        return others.length === 0 && first <= latest;
      })
    );
  }

  #listAlive(): readonly Life[] {
    const earliest = this.#env.now() - SILENCE;
    return [...this.#lives.values()].filter(({ lastReport }) => lastReport > earliest);
  }
}

const isSameTask = (a: Task, b: Task): boolean => a.kind === b.kind && a.index === b.index;

export const runJob = (env: PullEnv, plan: Plan): Promise<void> => new Coordinator(env, plan).run();
