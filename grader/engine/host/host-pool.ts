import { MAX_TRIES } from '../faults/grader-fault.ts';
import { isEndedByStorm } from '../grading/stopped-run.ts';
import { EndlessLoops, type RunInHost } from './loops/endless-loops.ts';
import type { Task } from './protocol.ts';
import type { TaskOutcome } from './task-outcome.ts';

/** A sandboxed worker that runs one task at a time: a child process, or a browser's web worker. */
export type Host = {
  /** Resolves when the host is ready, or with the reason why it failed to start. */
  start(): Promise<TaskOutcome<Task> | { kind: 'ready' }>;
  readonly run: RunInHost;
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

type Job = {
  readonly code: string;
  readonly task: Task;
  readonly settle: (outcome: TaskOutcome<Task>) => void;
  /** The job was canceled by `cancelTasks`. */
  isCanceled?: true;
};

/** Whether an outcome is due to the program rather than its host, so a retry won't change it. */
function isConclusive(outcome: TaskOutcome<Task>, isFresh: boolean, tries: number): boolean {
  if (outcome.kind === 'broken') return outcome.interruptedBy === undefined;
  if (outcome.kind !== 'hung') return true;
  // Retry a memory alarm if earlier tasks may have filled the host, unless a message storm caused
  // it, since any host would fail. Retry a V8 crash once: the machine may have lacked memory.
  if (outcome.exceeded.kind === 'memory')
    return isFresh || isEndedByStorm(outcome.exceeded, outcome.sample);
  return outcome.exceeded.kind !== 'died' || tries > 1;
}

/** Runs tasks: a pool of hosts, or a wrapper around one. */
export type TaskRunner = Pick<HostPool, 'run' | 'jobs'>;

/** A task queue for up to `jobs` busy hosts. If a host dies, its task is retried on a fresh one. */
export class HostPool {
  readonly #source: HostSource;
  readonly jobs: number;
  readonly #loops = new EndlessLoops();
  readonly #queue: Job[] = [];
  readonly #hosts = new Set<Host>();
  readonly #idle: Host[] = [];
  /** The running jobs, each with its host once it has one. */
  readonly #running = new Map<Job, Host | undefined>();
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
      if (this.#busyCount < this.jobs) void this.#runJobs();
    });
  }

  async #runJobs(): Promise<void> {
    this.#busyCount++;
    for (let job = this.#queue.shift(); job && !this.#ended; job = this.#queue.shift()) {
      this.#running.set(job, undefined);
      await this.#runJob(job);
      this.#running.delete(job);
    }
    this.#busyCount--;
  }

  async #runJob(job: Job): Promise<void> {
    const outcome = await this.#loops.run(job.code, job.task, (...args) =>
      this.#runWithRetries(job, args),
    );
    if (!job.isCanceled && !this.#ended) job.settle(outcome);
  }

  async #runWithRetries(job: Job, args: Parameters<RunInHost>): Promise<TaskOutcome<Task>> {
    const isCanceled = (): boolean => job.isCanceled === true || this.#ended;
    for (let tries = 1; !isCanceled(); tries++) {
      const host = await this.#takeHost(tries > 1);
      const isFresh = isHost(host) && host.taskCount === 0;
      if (isHost(host) && isCanceled()) {
        this.#release(host);
        break;
      }
      const outcome = isHost(host) ? await this.#runOn(host, job, args) : host;
      if (tries === MAX_TRIES || isConclusive(outcome, isFresh, tries)) return outcome;
    }
    return { kind: 'broken', error: 'nobody waits for the task' };
  }

  async #takeHost(mustBeNew: boolean): Promise<Host | TaskOutcome<Task>> {
    // Whatever killed one host may also have killed those started at the same time.
    if (mustBeNew) return this.#startHost();
    // Skip idle hosts that have died: the watchdog's alarm can arrive after a host's reply.
    while (this.#idle.at(-1)?.hasEnded) this.#idle.pop();
    return this.#idle.pop() ?? (await (this.#startingHosts.shift() ?? this.#startHost()));
  }

  async #runOn(host: Host, job: Job, args: Parameters<RunInHost>): Promise<TaskOutcome<Task>> {
    this.#running.set(job, host);
    const outcome = await host.run(...args);
    this.#running.set(job, undefined);
    // Otherwise a late reply could be mistaken for the result of the next task.
    if (outcome.kind === 'broken') host.end();
    this.#release(host);
    return outcome;
  }

  #release(host: Host): void {
    if (host.hasEnded) this.#hosts.delete(host);
    else this.#idle.push(host);
  }

  /**
   * Cancels all queued and running tasks, whose promises never settle. A run can take arbitrarily
   * long, so busy hosts are killed and fresh ones take the next tasks.
   */
  cancelTasks(): void {
    this.#queue.length = 0;
    this.#loops.forget();
    for (const [job, host] of this.#running) {
      job.isCanceled = true;
      host?.end();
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
