import path from 'node:path';
import type { Plugin } from 'esbuild';
import { chooseJobs } from './default-jobs.ts';
import { HostPool, type Host, type HostSource } from './host-pool.ts';
import { HostProcess, type HostOptions } from './host-process.ts';
import { bundlePrograms, hostProcessSource, watchdogProcessSource } from '../loader/host-bundle.ts';
import { checksumBundle } from '../loader/kept-bundle.mjs';
import { findMemoryLimit } from './memory-limit.ts';
import type { Task } from './protocol.ts';
import type { TaskOutcome } from './task-outcome.ts';
import { describeWriteError } from '../saved/write-errors.ts';
import type { ScenarioOverrides } from '../suites/runtime/prepare-scenarios.ts';

/** What to bundle into the program that each *host* (sandboxed worker process) runs. */
export type HostSetup = {
  readonly lab: string;
  /** Maps each scenario ID to its file. */
  readonly scenarios: Readonly<Record<string, string>>;
  /** A file with rules that a suite adds to those of the lab. */
  readonly rules?: string | undefined;
  /** The settings that a suite overrides, by scenario ID. */
  readonly setups?: Readonly<Record<string, ScenarioOverrides>>;
  /** Bundler plugins that modify the host program. Tests use them to disable a defense. */
  readonly plugins?: readonly Plugin[];
};

export type PoolOptions = HostOptions & { readonly jobs?: number | undefined };

/**
 * Bundles the host program, and spawns a child process for each host. Every host runs the same
 * program, because results are cached under its hash.
 */
class ProcessSource implements HostSource {
  readonly #setup: HostSetup;
  readonly #options: HostOptions;
  readonly #memoryMib = findMemoryLimit();
  #program: Promise<string> | undefined;
  #checksum: string | undefined; // Of the first bundle.

  constructor(setup: HostSetup, options: HostOptions) {
    this.#setup = setup;
    this.#options = options;
  }

  bundleProgram(): Promise<string> {
    const { lab, scenarios, rules, setups, plugins } = this.#setup;
    const host = hostProcessSource(lab, scenarios, rules, setups);
    const programs = { host, watchdog: watchdogProcessSource() };
    return (this.#program ??= bundlePrograms(programs, plugins).then((folder) => {
      this.#checksum ??= checksumBundle(folder);
      return folder;
    }));
  }

  /** Returns the program's folder, after repairing it if it was damaged or deleted. */
  async #findIntactProgram(): Promise<string> {
    for (let tries = 0; tries < 2; tries++) {
      const folder = await this.bundleProgram();
      if (checksumBundle(folder) === this.#checksum) return folder;
      this.#program = undefined;
    }
    throw new Error('the course or the suite changed during grading. Run the command again');
  }

  async createHost(): Promise<Host | TaskOutcome<Task>> {
    let program: string;
    try {
      program = await this.#findIntactProgram();
    } catch (error) {
      this.#program = undefined;
      const why = `cannot build the hosts in node_modules/.cache: ${describeWriteError(error)}`;
      return { kind: 'broken', error: why, interruptedBy: 'host' };
    }
    try {
      return new HostProcess(path.join(program, 'host.mjs'), this.#memoryMib, this.#options);
    } catch (error) {
      return {
        kind: 'broken',
        error: `cannot start a host: ${String(error)}`,
        interruptedBy: 'host',
      };
    }
  }

  /** Forgets the bundle, so that the next host rebuilds it if it was deleted. */
  onFailedStart(): void {
    this.#program = undefined;
  }
}

/** A pool whose hosts are Node child processes. */
export class ProcessPool extends HostPool {
  readonly #processes: ProcessSource;

  constructor(setup: HostSetup, options: PoolOptions = {}) {
    const processes = new ProcessSource(setup, options);
    super(processes, chooseJobs(options.jobs));
    this.#processes = processes;
  }

  prepareProgram(): void {
    // `createHost` reports any error.
    this.#processes.bundleProgram().catch(() => {});
  }

  /** Returns an ID that changes with the host program, or undefined if bundling fails. */
  identifyHosts(): Promise<string | undefined> {
    return this.#processes.bundleProgram().catch(() => undefined);
  }
}
