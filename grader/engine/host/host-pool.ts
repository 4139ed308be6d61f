import { MAX_TRIES } from '../faults/grader-fault.ts';
import { isEndedByStorm } from '../grading/stopped-run.ts';
import { EndlessLoops, type RunCode } from './loops/endless-loops.ts';
import type { Task } from './protocol.ts';
import type { TaskOutcome } from './task-outcome.ts';

/** Runs one task at a time, apart from the grader: a child process on Node, a worker in a page. */
export type Host = {
  /** Resolves when it is ready, or with why it is not. */
  start(): Promise<TaskOutcome<Task> | { kind: 'ready' }>;
  readonly run: RunCode;
  end(): void;
  readonly hasEnded: boolean;
  /** How many tasks it has been given. */
  readonly taskCount: number;
  onProgress: (scenario: string, done: number) => void;
};

/** The way to get a host. */
export type HostSource = {
  /** @returns a host that is still to be started, or why there is none */
  createHost(): Promise<Host | TaskOutcome<Task>>;
  onFailedStart?(): void;
};

const isHost = (one: Host | TaskOutcome<Task>): one is Host => !('kind' in one);

type Job = {
  readonly code: string;
  readonly task: Task;
  readonly settle: (settled: TaskOutcome<Task>) => void;
  /** Nobody waits for it any more. */
  isForgotten?: true;
};

/** Whether an outcome is what a program does, and not what has happened to its host. */
function isCertain(settled: TaskOutcome<Task>, isFresh: boolean, tries: number): boolean {
  if (settled.kind === 'broken') return settled.interruptedBy === undefined;
  if (settled.kind !== 'hung') return true;
  // Earlier tasks may have filled the host, and an engine also gives up if its machine is full.
  // A storm fills any host, and takes minutes to do so.
  if (settled.alarm.kind === 'memory')
    return isFresh || isEndedByStorm(settled.alarm, settled.stretch);
  return settled.alarm.kind !== 'died' || tries > 1;
}

/** What runs tasks: a pool of hosts, or something that stands before one. */
export type TaskRunner = Pick<HostPool, 'run' | 'jobs'>;

/** A few hosts, and a queue of tasks for them. The task of a host that dies goes to a fresh one. */
export class HostPool {
  readonly #source: HostSource;
  readonly jobs: number;
  readonly #loops = new EndlessLoops();
  readonly #queue: Job[] = [];
  readonly #hosts = new Set<Host>();
  readonly #idle: Host[] = [];
  /** The tasks that have begun, each with its host once there is one. */
  readonly #begun = new Map<Job, Host | undefined>();
  #busyCount = 0;
  #ended = false;
  onProgress: (scenario: string, done: number) => void = () => {};

  constructor(source: HostSource, jobs: number) {
    this.#source = source;
    this.jobs = jobs;
  }

  /** Starts the hosts for so many tasks before there are any: starting takes most of a second. */
  startHosts(tasks = this.jobs): void {
    for (let i = 0; i < Math.min(tasks, this.jobs); i++)
      this.#startingHosts.push(this.#startHost());
  }

  readonly #startingHosts: Promise<Host | TaskOutcome<Task>>[] = [];

  async #startHost(): Promise<Host | TaskOutcome<Task>> {
    const host = await this.#source.createHost();
    if (!isHost(host)) return host;
    // A pool may end while a host is made, which then has nobody to end it.
    if (this.#ended) {
      host.end();
      return { kind: 'broken', error: 'the pool has ended' };
    }
    this.#hosts.add(host);
    host.onProgress = (scenario, done) => this.onProgress(scenario, done);
    const started = await host.start();
    if (started.kind === 'ready') return host;
    this.#source.onFailedStart?.();
    this.#hosts.delete(host);
    return started;
  }

  run<T extends Task>(bundle: { readonly code: string }, task: T): Promise<TaskOutcome<T>> {
    return new Promise((resolve) => {
      // A host answers what it was asked.
      const settle = (settled: TaskOutcome<Task>): void => resolve(settled as TaskOutcome<T>);
      this.#queue.push({ code: bundle.code, task, settle });
      if (this.#busyCount < this.jobs) void this.#runJobs();
    });
  }

  /** One worker: takes jobs until there are none. */
  async #runJobs(): Promise<void> {
    this.#busyCount++;
    for (let job = this.#queue.shift(); job && !this.#ended; job = this.#queue.shift()) {
      this.#begun.set(job, undefined);
      await this.#runJob(job);
      this.#begun.delete(job);
    }
    this.#busyCount--;
  }

  async #runJob(job: Job): Promise<void> {
    const settled = await this.#loops.run(job.code, job.task, (...order) =>
      this.#runUntilCertain(job, order),
    );
    if (!job.isForgotten && !this.#ended) job.settle(settled);
  }

  async #runUntilCertain(job: Job, order: Parameters<RunCode>): Promise<TaskOutcome<Task>> {
    const isUnwanted = (): boolean => job.isForgotten === true || this.#ended;
    for (let tries = 1; !isUnwanted(); tries++) {
      const host = await this.#takeHost(tries > 1);
      const isFresh = isHost(host) && host.taskCount === 0;
      if (isHost(host) && isUnwanted()) {
        this.#putBack(host);
        break;
      }
      const settled = isHost(host) ? await this.#runOn(host, job, order) : host;
      if (tries === MAX_TRIES || isCertain(settled, isFresh, tries)) return settled;
    }
    return { kind: 'broken', error: 'nobody waits for the task' };
  }

  async #takeHost(mustBeNew: boolean): Promise<Host | TaskOutcome<Task>> {
    // What has ended one host may have ended those that were started with it.
    if (mustBeNew) return this.#startHost();
    // An alarm may have come when a host had answered.
    while (this.#idle.at(-1)?.hasEnded) this.#idle.pop();
    return this.#idle.pop() ?? (await (this.#startingHosts.shift() ?? this.#startHost()));
  }

  async #runOn(host: Host, job: Job, order: Parameters<RunCode>): Promise<TaskOutcome<Task>> {
    this.#begun.set(job, host);
    const settled = await host.run(...order);
    this.#begun.set(job, undefined);
    // Whatever it was about to say must not be taken for an answer to the next question.
    if (settled.kind === 'broken') host.end();
    this.#putBack(host);
    return settled;
  }

  #putBack(host: Host): void {
    if (host.hasEnded) this.#hosts.delete(host);
    else this.#idle.push(host);
  }

  /**
   * Makes room for other tasks: those that wait or run never settle. Nobody knows how long a run
   * takes, so its host is ended, and a fresh one takes the next task.
   */
  forgetTasks(): void {
    this.#queue.length = 0;
    this.#loops.forget();
    for (const [job, host] of this.#begun) {
      job.isForgotten = true;
      host?.end();
    }
  }

  /** Keeps a fresh host at hand, besides those that work. */
  keepSpareHost(): void {
    if (this.#startingHosts.length === 0) this.startHosts(1);
  }

  /** Ends all hosts. Tasks that have not settled never will. */
  end(): void {
    this.#ended = true;
    for (const host of this.#hosts) host.end();
    this.#hosts.clear();
  }
}
