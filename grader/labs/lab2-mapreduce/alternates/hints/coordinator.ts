/** Parts B to E. The coordinator assigns tasks to workers until all tasks are completed. */
import type { Millis, NodeId } from '#harness';
import type { MapReduceEnv, Missing, Progress } from './protocol.ts';
import { SILENCE, type Plan } from '../../../../../labs/lab2-mapreduce/types.ts';

/** How long to wait for a reply before retrying. */
const TIMEOUT: Millis = 500;
/** How long to sleep when there is nothing to do. */
const POLL_INTERVAL: Millis = 10;

type Task = {
  readonly kind: 'map' | 'reduce';
  readonly index: number;
  /** How many workers are running the task, not counting those presumed dead. */
  runners: number;
  /** The worker that completed the task. For a map task, that worker has the output. */
  completedBy: NodeId | null;
};

/** Sends a task's request to its worker, and returns the reply, or `undefined` on a timeout. */
type SendRequest = () => Promise<Progress | undefined>;

/** What survives a crash: for each task, the worker that completed it, or null. */
type Journal = Record<Task['kind'], readonly (NodeId | null)[]>;

function createTasks(kind: Task['kind'], count: number, journal: Journal | undefined): Task[] {
  return Array.from({ length: count }, (_, index) => ({
    kind,
    index,
    runners: 0,
    completedBy: journal?.[kind][index] ?? null,
  }));
}

const isCompleted = (task: Task): boolean => task.completedBy !== null;
const isWaiting = (task: Task): boolean => !isCompleted(task) && task.runners === 0;
const needsBackup = (task: Task): boolean => !isCompleted(task) && task.runners === 1;

/** The tasks of a job, which the workers' loops share. */
class Scheduler {
  private readonly env: MapReduceEnv;
  private readonly maps: readonly Task[];
  private readonly reduces: readonly Task[];

  constructor(env: MapReduceEnv, plan: Plan) {
    this.env = env;
    const journal = env.disk.load('memory') as Journal | undefined;
    this.maps = createTasks('map', plan.inputs.length, journal);
    this.reduces = createTasks('reduce', plan.reducers, journal);
  }

  /** Returns the worker that has each map task's output. All map tasks must be completed. */
  listSources(): NodeId[] {
    return this.maps.map((task) => task.completedBy ?? '');
  }

  isFinished(): boolean {
    return this.reduces.every(isCompleted);
  }

  /** Gives a worker one task after another. */
  async keepBusy(worker: NodeId): Promise<void> {
    while (!this.isFinished()) {
      const task = this.chooseTask();
      if (task === undefined) await this.env.sleep(POLL_INTERVAL);
      else await this.runTask(worker, task);
    }
  }

  /** Any map task may emit any key, so reducing has to wait for all of them. */
  private mayReduce(): boolean {
    return this.maps.every(isCompleted);
  }

  private chooseTask(): Task | undefined {
    const tasks = this.mayReduce() ? this.reduces : this.maps;
    return tasks.find(isWaiting) ?? tasks.find(needsBackup);
  }

  private async runTask(worker: NodeId, task: Task): Promise<void> {
    const send = this.prepareRequest(worker, task);
    task.runners++;
    const result = await this.waitForResult(send);
    task.runners--;
    if (result === undefined) await this.waitForReply(send);
    else if (result.missing) this.rerunMaps(result.missing);
    else this.complete(task, worker);
  }

  /** Records a task's first completion. A slower copy has the same result, so it is ignored. */
  private complete(task: Task, worker: NodeId): void {
    if (isCompleted(task)) return;
    task.completedBy = worker;
    const memory: Journal = {
      map: this.maps.map(({ completedBy }) => completedBy),
      reduce: this.reduces.map(({ completedBy }) => completedBy),
    };
    this.env.disk.save({ memory });
  }

  private rerunMaps(missing: readonly Missing[]): void {
    for (const { map, source } of missing) {
      const task = this.maps[map];
      // If a different worker has rerun the task since then, the report is stale.
      if (task?.completedBy === source) task.completedBy = null;
    }
  }

  /** Repeats a request until the attempt ends. Returns `undefined` if the worker falls silent. */
  private async waitForResult(send: SendRequest): Promise<Progress | undefined> {
    let lastReplyAt = this.env.now();
    while (this.env.now() - lastReplyAt < SILENCE) {
      const reply = await send();
      if (reply === undefined) continue;
      if (reply.completed || reply.missing) return reply;
      lastReplyAt = this.env.now();
    }
    return undefined;
  }

  /** Repeats a request to a silent worker, to find out when it can take tasks again. */
  private async waitForReply(send: SendRequest): Promise<void> {
    while (!this.isFinished()) {
      const reply = await send();
      if (reply !== undefined) return;
    }
  }

  private prepareRequest(worker: NodeId, { kind, index }: Task): SendRequest {
    const options = { timeout: TIMEOUT };
    if (kind === 'map') return () => this.env.rpc.call(worker, 'Map', { map: index }, options);
    const sources = this.listSources();
    return () => this.env.rpc.call(worker, 'Reduce', { partition: index, sources }, options);
  }
}

/** Runs a job, and resolves when all output files exist. */
export async function runJob(
  env: MapReduceEnv,
  plan: Plan,
  workers: readonly NodeId[],
): Promise<void> {
  env.rpc.handle('Relay', async ({ source, map, partition }) => {
    const text = await env.rpc.call(source, 'Fetch', { map, partition });
    return text ?? null;
  });
  const scheduler = new Scheduler(env, plan);
  for (const worker of workers) env.spawn(`tasks of ${worker}`, () => scheduler.keepBusy(worker));
  while (!scheduler.isFinished()) await env.sleep(POLL_INTERVAL);
}
