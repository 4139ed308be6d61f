import os from 'node:os';
import path from 'node:path';
import type { Plugin } from 'esbuild';
import { MAX_TRIES } from '../faults/grader-fault.ts';
import { HostProcess, type HostOptions } from './host-process.ts';
import type { SubmissionBundle } from '../loader/bundle-submission.ts';
import { bundlePrograms, hostProcessSource, watchdogProcessSource } from '../loader/host-bundle.ts';
import { EndlessLoops, type RunCode } from './loops/endless-loops.ts';
import { findMemoryLimit } from './memory-limit.ts';
import type { Task } from './protocol.ts';
import type { TaskOutcome } from './task-outcome.ts';
import { describeWriteError } from '../saved/write-errors.ts';

export type HostSetup = {
  readonly lab: string;
  /** Scenario id → its file. */
  readonly scenarios: Readonly<Record<string, string>>;
  /** A file with rules that a suite adds to those of the lab. */
  readonly rules?: string | undefined;
  /** Change the hosts' program on its way: tests take a defence out of it. */
  readonly plugins?: readonly Plugin[];
};

/** More hosts than this would only take memory from each other. */
const MAX_HOSTS_PER_CORE = 4;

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
  if (settled.alarm.kind === 'memory') return isFresh;
  return settled.alarm.kind !== 'died' || tries > 1;
}

export type PoolOptions = HostOptions & { readonly jobs?: number | undefined };

/** What runs tasks: a pool of hosts, or something that stands before one. */
export type TaskRunner = Pick<Supervisor, 'run' | 'jobs'>;

/** A few hosts, and a queue of tasks for them. The task of a host that dies goes to a fresh one. */
export class Supervisor {
  readonly #setup: HostSetup;
  readonly jobs: number;
  readonly #options: PoolOptions;
  readonly #memoryMib = findMemoryLimit();
  readonly #loops = new EndlessLoops();
  readonly #queue: Job[] = [];
  readonly #hosts = new Set<HostProcess>();
  readonly #idle: HostProcess[] = [];
  /** The tasks that have begun, each with its host once there is one. */
  readonly #begun = new Map<Job, HostProcess | undefined>();
  #program: Promise<string> | undefined;
  #busyCount = 0;
  #ended = false;
  onProgress: (scenario: string, done: number) => void = () => {};

  constructor(setup: HostSetup, options: PoolOptions = {}) {
    this.#setup = setup;
    const cores = Math.max(1, os.availableParallelism());
    this.jobs = Math.min(options.jobs ?? cores, cores * MAX_HOSTS_PER_CORE);
    this.#options = options;
  }

  /** Starts the hosts for so many tasks before there are any: starting takes most of a second. */
  startHosts(tasks = this.jobs): void {
    for (let i = 0; i < Math.min(tasks, this.jobs); i++)
      this.#startingHosts.push(this.#startHost());
  }

  readonly #startingHosts: Promise<HostProcess | TaskOutcome<Task>>[] = [];

  /** Makes the program of the hosts before there is a host to run it. */
  prepareProgram(): void {
    // The caller that starts a host is told if it fails.
    this.#bundleProgram().catch(() => {});
  }

  /** A name that changes with the program of the hosts; undefined if that cannot be made. */
  identifyHosts(): Promise<string | undefined> {
    return this.#bundleProgram().catch(() => undefined);
  }

  #bundleProgram(): Promise<string> {
    const { lab, scenarios, rules, plugins } = this.#setup;
    const host = hostProcessSource(lab, scenarios, rules);
    const programs = { host, watchdog: watchdogProcessSource() };
    return (this.#program ??= bundlePrograms(programs, plugins));
  }

  async #startHost(): Promise<HostProcess | TaskOutcome<Task>> {
    let program: string;
    try {
      program = await this.#bundleProgram();
    } catch (error) {
      this.#program = undefined;
      const why = `the hosts cannot be put into node_modules/.cache: ${describeWriteError(error)}`;
      return { kind: 'broken', error: why, interruptedBy: 'host' };
    }
    // A pool may end while its program is made: a host started now would have nobody to end it.
    if (this.#ended) return { kind: 'broken', error: 'the pool has ended' };
    let host: HostProcess;
    try {
      host = new HostProcess(path.join(program, 'host.mjs'), this.#memoryMib, this.#options);
    } catch (error) {
      return { kind: 'broken', error: `no host starts: ${String(error)}`, interruptedBy: 'host' };
    }
    this.#hosts.add(host);
    host.onProgress = (scenario, done) => this.onProgress(scenario, done);
    const started = await host.start();
    if (started.kind === 'ready') return host;
    // Somebody may have deleted its program.
    this.#program = undefined;
    this.#hosts.delete(host);
    return started;
  }

  run<T extends Task>(bundle: Pick<SubmissionBundle, 'code'>, task: T): Promise<TaskOutcome<T>> {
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
      const isFresh = host instanceof HostProcess && host.taskCount === 0;
      if (host instanceof HostProcess && isUnwanted()) {
        this.#putBack(host);
        break;
      }
      const settled = host instanceof HostProcess ? await this.#runOn(host, job, order) : host;
      if (tries === MAX_TRIES || isCertain(settled, isFresh, tries)) return settled;
    }
    return { kind: 'broken', error: 'nobody waits for the task' };
  }

  async #takeHost(mustBeNew: boolean): Promise<HostProcess | TaskOutcome<Task>> {
    // What has ended one host may have ended those that were started with it.
    if (mustBeNew) return this.#startHost();
    // An alarm may have come when a host had answered.
    while (this.#idle.at(-1)?.hasEnded) this.#idle.pop();
    return this.#idle.pop() ?? (await (this.#startingHosts.shift() ?? this.#startHost()));
  }

  async #runOn(
    host: HostProcess,
    job: Job,
    order: Parameters<RunCode>,
  ): Promise<TaskOutcome<Task>> {
    this.#begun.set(job, host);
    const settled = await host.run(...order);
    this.#begun.set(job, undefined);
    // Whatever it was about to say must not be taken for an answer to the next question.
    if (settled.kind === 'broken') host.end();
    this.#putBack(host);
    return settled;
  }

  #putBack(host: HostProcess): void {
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
