import os from 'node:os';
import path from 'node:path';
import type { Plugin } from 'esbuild';
import { HostPool, type Host, type HostSource } from './host-pool.ts';
import { HostProcess, type HostOptions } from './host-process.ts';
import { bundlePrograms, hostProcessSource, watchdogProcessSource } from '../loader/host-bundle.ts';
import { findMemoryLimit } from './memory-limit.ts';
import type { Task } from './protocol.ts';
import type { TaskOutcome } from './task-outcome.ts';
import { describeWriteError } from '../saved/write-errors.ts';
import type { ScenarioSetup } from '../suites/runtime/prepare-scenarios.ts';

export type HostSetup = {
  readonly lab: string;
  /** Scenario id → its file. */
  readonly scenarios: Readonly<Record<string, string>>;
  /** A file with rules that a suite adds to those of the lab. */
  readonly rules?: string | undefined;
  /** How a suite has set up each scenario, by ID. */
  readonly setups?: Readonly<Record<string, ScenarioSetup>>;
  /** Change the hosts' program on its way: tests take a defence out of it. */
  readonly plugins?: readonly Plugin[];
};

/** More hosts than this would only take memory from each other. */
const MAX_HOSTS_PER_CORE = 4;

export type PoolOptions = HostOptions & { readonly jobs?: number | undefined };

/** Makes the program of the hosts, once, and a child process for each host. */
class ProcessSource implements HostSource {
  readonly #setup: HostSetup;
  readonly #options: HostOptions;
  readonly #memoryMib = findMemoryLimit();
  #program: Promise<string> | undefined;

  constructor(setup: HostSetup, options: HostOptions) {
    this.#setup = setup;
    this.#options = options;
  }

  bundleProgram(): Promise<string> {
    const { lab, scenarios, rules, setups, plugins } = this.#setup;
    const host = hostProcessSource(lab, scenarios, rules, setups);
    const programs = { host, watchdog: watchdogProcessSource() };
    return (this.#program ??= bundlePrograms(programs, plugins));
  }

  async createHost(): Promise<Host | TaskOutcome<Task>> {
    let program: string;
    try {
      program = await this.bundleProgram();
    } catch (error) {
      this.#program = undefined;
      const why = `the hosts cannot be put into node_modules/.cache: ${describeWriteError(error)}`;
      return { kind: 'broken', error: why, interruptedBy: 'host' };
    }
    try {
      return new HostProcess(path.join(program, 'host.mjs'), this.#memoryMib, this.#options);
    } catch (error) {
      return { kind: 'broken', error: `no host starts: ${String(error)}`, interruptedBy: 'host' };
    }
  }

  /** Somebody may have deleted the program. */
  onFailedStart(): void {
    this.#program = undefined;
  }
}

/** A pool whose hosts are child processes of Node. */
export class Supervisor extends HostPool {
  readonly #processes: ProcessSource;

  constructor(setup: HostSetup, options: PoolOptions = {}) {
    const processes = new ProcessSource(setup, options);
    const cores = Math.max(1, os.availableParallelism());
    super(processes, Math.min(options.jobs ?? cores, cores * MAX_HOSTS_PER_CORE));
    this.#processes = processes;
  }

  /** Makes the program of the hosts before there is a host to run it. */
  prepareProgram(): void {
    // The caller that starts a host is told if it fails.
    this.#processes.bundleProgram().catch(() => {});
  }

  /** A name that changes with the program of the hosts; undefined if that cannot be made. */
  identifyHosts(): Promise<string | undefined> {
    return this.#processes.bundleProgram().catch(() => undefined);
  }
}
