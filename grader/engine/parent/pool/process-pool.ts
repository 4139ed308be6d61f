import path from 'node:path';
import { chooseJobs } from './default-jobs.ts';
import { HostPool, type Host, type HostSource } from './host-pool.ts';
import { HostProcess, type HostOptions } from './host-process.ts';
import type { HostProgram } from './host-program.ts';
import { findMemoryLimit } from './memory-limit.ts';
import type { Task } from '../../protocol/messages.ts';
import type { TaskOutcome } from '../../protocol/task-outcome.ts';
import { explainBuildFailure } from '../bundle/explain-build-failure.ts';
import { describeWriteError } from '../../../util/write-errors.ts';

export type PoolOptions = HostOptions & { readonly jobs?: number | undefined };

/** Spawns a child process for each host. */
class ProcessSource implements HostSource {
  readonly #program: HostProgram;
  readonly #options: HostOptions;
  readonly #memoryMib = findMemoryLimit();

  constructor(program: HostProgram, options: HostOptions) {
    this.#program = program;
    this.#options = options;
  }

  async createHost(): Promise<Host | TaskOutcome<Task>> {
    let folder: string;
    try {
      folder = await this.#program.findIntactBundle();
    } catch (error) {
      this.#program.forgetBundle();
      const why =
        explainBuildFailure(error) ??
        `cannot build the hosts in node_modules/.cache: ${describeWriteError(error)}`;
      return { kind: 'broken', error: why, interruptedBy: 'host' };
    }
    try {
      return new HostProcess(path.join(folder, 'host.mjs'), this.#memoryMib, this.#options);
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
    this.#program.forgetBundle();
  }
}

/** A pool whose hosts are Node child processes. */
export class ProcessPool extends HostPool {
  readonly #program: HostProgram;

  constructor(program: HostProgram, options: PoolOptions = {}) {
    super(new ProcessSource(program, options), chooseJobs(options.jobs));
    this.#program = program;
  }

  prepareProgram(): void {
    // `createHost` reports any error.
    this.#program.bundle().catch(() => {});
  }

  /** Returns an ID that changes with the host program, or undefined if bundling fails. */
  identifyHosts(): Promise<string | undefined> {
    return this.#program.bundle().catch(() => undefined);
  }
}
