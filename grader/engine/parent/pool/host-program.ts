import type { Plugin } from 'esbuild';
import { bundlePrograms, hostProcessSource, watchdogProcessSource } from '../bundle/host-bundle.ts';
import { checksumBundle } from '../../../course/kept-bundle.mjs';
import type { ScenarioOverrides } from '../../run/run.ts';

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

/**
 * The program that hosts run, bundled on first use. Several pools can share it. Its content never
 * changes, because results are cached under its hash.
 */
export class HostProgram {
  readonly #setup: HostSetup;
  #folder: Promise<string> | undefined;
  #checksum: string | undefined; // Of the first bundle.

  constructor(setup: HostSetup) {
    this.#setup = setup;
  }

  /** Returns the folder of the bundle. */
  bundle(): Promise<string> {
    const { lab, scenarios, rules, setups, plugins } = this.#setup;
    const host = hostProcessSource(lab, scenarios, rules, setups);
    const programs = { host, watchdog: watchdogProcessSource() };
    return (this.#folder ??= bundlePrograms(programs, plugins).then((folder) => {
      this.#checksum ??= checksumBundle(folder);
      return folder;
    }));
  }

  /** Like `bundle`, but repairs the folder if it was damaged or deleted. */
  async findIntactBundle(): Promise<string> {
    for (let tries = 0; tries < 2; tries++) {
      const folder = await this.bundle();
      if (checksumBundle(folder) === this.#checksum) return folder;
      this.forgetBundle();
    }
    throw new Error('the course or the suite changed during grading. Run the command again');
  }

  forgetBundle(): void {
    this.#folder = undefined;
  }
}
