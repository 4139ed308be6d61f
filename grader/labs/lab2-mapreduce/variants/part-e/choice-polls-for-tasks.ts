/**
 * The workers poll for tasks, and the coordinator keeps a journal. A poll also serves as the
 * worker's heartbeat and report, so a restarted coordinator learns which tasks are running.
 */
import { deferred, type Millis, type NodeId } from '#harness';
import { startWith } from '../../../../../labs/lab2-mapreduce/node.ts';
import { SILENCE, type NodeEnv, type Plan } from '../../../../../labs/lab2-mapreduce/types.ts';
import type {
  MapReduceProtocol,
  Progress,
} from '../../../../../solutions/lab2-mapreduce/protocol.ts';
import { Worker } from '../../../../../solutions/lab2-mapreduce/worker.ts';

const POLL_INTERVAL: Millis = 100;
const POLL_TIMEOUT: Millis = 200;

type Task = {
  readonly kind: 'map' | 'reduce';
  readonly index: number;
  /** For a reduce task, the worker that has each map task's output. */
  readonly sources: readonly NodeId[];
};
/** The worker's current task, and its result if it has ended. */
type Poll = { readonly task: Task | null; readonly result: Progress | null };

interface PollingProtocol extends MapReduceProtocol {
  /** Returns the task that the worker should be running, or null if there is none. */
  Poll(args: Poll): Task | null;
}
type PollingEnv = NodeEnv<PollingProtocol>;

/** For each task, the worker that completed it. */
type Journal = Record<Task['kind'], readonly (NodeId | null)[]>;

class PollingWorker extends Worker {
  declare protected readonly env: PollingEnv;
  #state: Poll = { task: null, result: null };
  #taskEnded = deferred<void>();

  async poll(coordinator: NodeId): Promise<void> {
    for (;;) {
      const sent = this.#state;
      const next = await this.env.rpc.call(coordinator, 'Poll', sent, { timeout: POLL_TIMEOUT });
      if (next === undefined) continue;
      if (sent.task === null || sent.result !== null) this.#begin(next);
      await Promise.race([this.#taskEnded.promise, this.env.sleep(POLL_INTERVAL)]);
    }
  }

  #begin(task: Task | null): void {
    this.#state = { task, result: null };
    this.#taskEnded = deferred<void>();
    if (!task) return;
    const { kind, index, sources } = task;
    this.env.spawn(`${kind} ${index}`, async () => {
      const result = await (kind === 'map' ? this.runMap(index) : this.runReduce(index, sources));
      this.#state = { task, result };
      this.#taskEnded.resolve();
    });
  }
}

class PolledCoordinator {
  readonly #env: PollingEnv;
  readonly #finished = deferred<void>();
  /** Each worker's task, which expires unless the worker keeps polling. */
  readonly #leases = new Map<NodeId, { readonly task: Task; readonly until: Millis }>();
  #journal: Journal;

  constructor(env: PollingEnv, { inputs, reducers }: Plan) {
    this.#env = env;
    this.#journal = (env.disk.load('memory') as Journal | undefined) ?? {
      map: inputs.map(() => null),
      reduce: Array.from({ length: reducers }, () => null),
    };
  }

  async run(): Promise<void> {
    const { rpc } = this.#env;
    rpc.handle('Poll', (poll, worker) => this.#answerPoll(poll, worker));
    rpc.handle('Relay', async ({ source, ...args }) => {
      return (await rpc.call(source, 'Fetch', args, { timeout: SILENCE })) ?? null;
    });
    if (this.#journal.reduce.includes(null)) await this.#finished.promise;
  }

  #answerPoll({ task, result }: Poll, worker: NodeId): Task | null {
    this.#leases.delete(worker);
    if (task && result) this.#record(worker, task, result);
    const next = task && !result ? task : this.#chooseTask();
    if (next) this.#leases.set(worker, { task: next, until: this.#env.now() + SILENCE });
    return next;
  }

  #record(worker: NodeId, { kind, index }: Task, { completed, missing = [] }: Progress): void {
    const isLost = (holder: NodeId | null, map: number): boolean =>
      missing.some((output) => output.map === map && output.source === holder);
    const journal = { ...this.#journal };
    journal.map = journal.map.map((holder, map) => (isLost(holder, map) ? null : holder));
    if (completed) journal[kind] = journal[kind].with(index, journal[kind][index] ?? worker);
    this.#journal = journal;
    this.#env.disk.save({ memory: journal });
    if (!journal.reduce.includes(null)) this.#finished.resolve();
  }

  /** Picks a task that no worker is running, or else one that has no backup yet. */
  #chooseTask(): Task | null {
    const { map, reduce } = this.#journal;
    if (!reduce.includes(null)) return null;
    const kind = map.includes(null) ? 'map' : 'reduce';
    const sources = kind === 'map' ? [] : map.filter((holder) => holder !== null);
    const running = [...this.#leases.values()]
      .filter(({ task, until }) => task.kind === kind && this.#env.now() < until)
      .map(({ task }) => task.index);
    const open = this.#journal[kind].flatMap((holder, index) => (holder === null ? [index] : []));
    const findWithCopies = (copies: number): number | undefined =>
      open.find((index) => running.filter((other) => other === index).length === copies);
    const index = findWithCopies(0) ?? findWithCopies(1);
    return index === undefined ? null : { kind, index, sources };
  }
}

export const start = startWith({
  createWorker(env, job, files, coordinator) {
    const worker = new PollingWorker(env, job, files, coordinator);
    worker.start();
    env.spawn('poll', () => worker.poll(coordinator));
  },
  runJob: (env, plan) => new PolledCoordinator(env, plan).run(),
});
