/** Distributes tasks over sandboxed workers (*hosts*), both in Node and in the browser. */
import { MAX_TRIES } from '../../../util/grader-fault.ts';
import { locateEndlessLoop } from './locate-endless-loop.ts';
import type { Task } from '../../protocol/messages.ts';
import type { TaskOutcome } from '../../protocol/task-outcome.ts';

/** A child process or a web worker, which runs one task at a time. */
export type Host = {
  /** Resolves when the host is ready, or with the reason why it failed to start. */
  start(): Promise<TaskOutcome<Task> | { kind: 'ready' }>;
  run(code: string, task: Task): Promise<TaskOutcome<Task>>;
  /** Makes the running task end soon, with any outcome. The host stays usable if it can. */
  dropTask?(): void;
  end(): void;
  readonly hasEnded: boolean;
  readonly taskCount: number;
  onProgress: (scenario: string, done: number) => void;
};

export type HostSource = {
  /** Returns a host that hasn't been started yet, or the reason why none could be created. */
  createHost(): Promise<Host | TaskOutcome<Task>>;
  onFailedStart?(): void;
};

const isHost = (value: Host | TaskOutcome<Task>): value is Host => !('kind' in value);

type RunArgs = Parameters<Host['run']>;
type QueuedTask = {
  readonly code: string;
  readonly task: Task;
  readonly settle: (outcome: TaskOutcome<Task>) => void;
  isCanceled?: true;
};

/** Whether an outcome is due to the program rather than its host, so a retry won't change it. */
function isConclusive(outcome: TaskOutcome<Task>, isFresh: boolean, tries: number): boolean {
  // `broken` means that the task couldn't be run, and `hung` that it exceeded any limit or crashed.
  if (outcome.kind === 'broken') return outcome.interruptedBy === undefined;
  if (outcome.kind !== 'hung') return true;
  // Out of memory: retry if earlier tasks may have used up this host's heap. Retry a V8 crash
  // (`died`) once, because the machine may have been short of memory.
  if (outcome.exceeded.kind === 'memory') return isFresh;
  return outcome.exceeded.kind !== 'died' || tries > 1;
}

/** Runs tasks: a pool of hosts, or a wrapper around one. */
export type TaskRunner = Pick<HostPool, 'run' | 'jobs'>;

/** A task queue. If a host dies, its task is retried on a fresh one. */
export class HostPool {
  readonly #source: HostSource;
  /** The maximum number of tasks that run at once, as in `--jobs`. It may change during a run. */
  jobs: number;
  readonly #queue: QueuedTask[] = [];
  readonly #hosts = new Set<Host>();
  readonly #idle: Host[] = [];
  /** Maps each running task to its host, or to undefined while the task waits for a host. */
  readonly #running = new Map<QueuedTask, Host | undefined>();
  #busyCount = 0;
  #ended = false;
  onProgress: (scenario: string, done: number) => void = () => {};

  constructor(source: HostSource, jobs: number) {
    this.#source = source;
    this.jobs = jobs;
  }

  /** Starts hosts for `tasks` tasks in advance, because starting one takes most of a second. */
  startHosts(tasks = this.jobs): void {
    for (let i = 0; i < Math.min(tasks, this.jobs); i++)
      this.#startingHosts.push(this.#startHost());
  }

  readonly #startingHosts: Promise<Host | TaskOutcome<Task>>[] = [];

  async #startHost(): Promise<Host | TaskOutcome<Task>> {
    const host = await this.#source.createHost();
    if (!isHost(host)) return host;
    // If the pool ended while the host was being created, nothing else would stop the host.
    if (this.#ended) {
      host.end();
      return { kind: 'broken', error: 'the pool has ended' };
    }
    this.#hosts.add(host);
    host.onProgress = (scenario, done) => this.onProgress(scenario, done);
    const startOutcome = await host.start();
    if (startOutcome.kind === 'ready') return host;
    this.#source.onFailedStart?.();
    this.#hosts.delete(host);
    return startOutcome;
  }

  run<T extends Task>(bundle: { readonly code: string }, task: T): Promise<TaskOutcome<T>> {
    return new Promise((resolve) => {
      // The cast is safe because a host's result matches the type of its task.
      const settle = (outcome: TaskOutcome<Task>): void => resolve(outcome as TaskOutcome<T>);
      this.#queue.push({ code: bundle.code, task, settle });
      if (this.#busyCount < this.jobs) void this.#drainQueue();
    });
  }

  async #drainQueue(): Promise<void> {
    this.#busyCount++;
    for (let queued = this.#queue.shift(); queued && !this.#ended; queued = this.#queue.shift()) {
      this.#running.set(queued, undefined);
      await this.#runQueued(queued);
      this.#running.delete(queued);
    }
    this.#busyCount--;
  }

  async #runQueued(queued: QueuedTask): Promise<void> {
    const { code, task } = queued;
    const run: Host['run'] = (...args) => this.#runWithRetries(queued, args);
    let outcome = await run(code, task);
    if (outcome.kind === 'hung' && task.type === 'run' && task.hangsAt === undefined)
      outcome = await locateEndlessLoop(code, task, outcome, run);
    if (!queued.isCanceled && !this.#ended) queued.settle(outcome);
  }

  async #runWithRetries(queued: QueuedTask, args: RunArgs): Promise<TaskOutcome<Task>> {
    const isCanceled = (): boolean => queued.isCanceled === true || this.#ended;
    for (let tries = 1; !isCanceled(); tries++) {
      const host = await this.#takeHost(tries > 1);
      const isFresh = isHost(host) && host.taskCount === 0;
      if (isHost(host) && isCanceled()) {
        this.#release(host);
        break;
      }
      const outcome = isHost(host) ? await this.#runOn(host, queued, args) : host;
      if (tries === MAX_TRIES || isConclusive(outcome, isFresh, tries)) return outcome;
    }
    return { kind: 'broken', error: 'nobody waits for the task' };
  }

  async #takeHost(mustBeNew: boolean): Promise<Host | TaskOutcome<Task>> {
    // Retries get a new host, since whatever killed the last host may have killed others too.
    if (mustBeNew) return this.#startHost();
    // Skip idle hosts that have died: a host can be killed for a limit just after it replies.
    while (this.#idle.at(-1)?.hasEnded) this.#idle.pop();
    return this.#idle.pop() ?? (await (this.#startingHosts.shift() ?? this.#startHost()));
  }

  async #runOn(host: Host, queued: QueuedTask, args: RunArgs): Promise<TaskOutcome<Task>> {
    this.#running.set(queued, host);
    const outcome = await host.run(...args);
    this.#running.set(queued, undefined);
    // Don't reuse this host: a late reply could be mistaken for the result of the next task.
    if (outcome.kind === 'broken') host.end();
    this.#release(host);
    return outcome;
  }

  #release(host: Host): void {
    // If `jobs` was lowered, free the memory of the surplus hosts.
    if (this.#idle.length + this.#running.size > this.jobs) host.end();
    if (host.hasEnded) this.#hosts.delete(host);
    else this.#idle.push(host);
  }

  /**
   * Cancels all queued and running tasks, whose promises never settle. A host that can drop its
   * task is kept, because its code has been optimized by then. Any other busy host is killed.
   */
  cancelTasks(): void {
    this.#queue.length = 0;
    for (const [queued, host] of this.#running) {
      queued.isCanceled = true;
      if (host?.dropTask) host.dropTask();
      else host?.end();
    }
  }

  /** Keeps one started host in reserve, in addition to the busy ones. */
  keepSpareHost(): void {
    if (this.#startingHosts.length === 0) this.startHosts(1);
  }

  /** Stops all hosts. Pending tasks never settle. */
  end(): void {
    this.#ended = true;
    for (const host of this.#hosts) host.end();
    this.#hosts.clear();
  }
}
