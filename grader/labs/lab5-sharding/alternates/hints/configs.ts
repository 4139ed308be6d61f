/**
 * A3. Reads and writes the configurations in the directory. If two controllers write the same
 * configuration number, the first write wins.
 */
import type { NodeId } from '#harness';
import { start as kvNode, type Clerk, type Key, type Operation, type Outcome } from '#lab4';
import {
  configKey,
  FIRST_CONFIG,
  type ClientEnv,
  type Config,
} from '../../../../../labs/lab5-sharding/types.ts';

/** The key of the record which says that a configuration's migrations are complete. */
const movedKey = (num: number): Key => `moved/${num}`;

export class Configs {
  /** A Lab 4 clerk for the directory, which holds configuration 7 as JSON at `configKey(7)`. */
  readonly directory: Clerk;
  /** The newest configuration that this node knows. Other nodes may have written newer ones. */
  newest: Config = FIRST_CONFIG;
  /** The configuration before `newest`. */
  previous: Config = FIRST_CONFIG;
  /** The read of a completion record that is in flight, if any. */
  recordRead: Promise<Outcome> | undefined;

  constructor(env: ClientEnv, directory: readonly NodeId[]) {
    this.directory = kvNode.createClerk(env, directory);
  }

  /** A3. Reads every configuration after `newest`, and returns the latest one. */
  async read(): Promise<Config> {
    while (true) {
      const key = configKey(this.newest.num + 1);
      const outcome = await this.directory.call({ op: 'get', key });
      if (outcome.status === 'unknown') continue;
      if (outcome.answer === null) return this.newest;
      this.advanceTo(JSON.parse(outcome.answer) as Config);
    }
  }

  /** A3. Tries to write `config` to the directory. Returns true if this call wrote it. */
  async create(config: Config): Promise<boolean> {
    const key = configKey(config.num);
    const value = JSON.stringify(config);
    const outcome = await this.directory.call({ op: 'cas', key, expected: null, value });
    const isWritten = outcome.status === 'ok' && outcome.answer === null;
    if (isWritten) this.advanceTo(config);
    return isWritten;
  }

  advanceTo(config: Config): void {
    this.previous = this.newest;
    this.newest = config;
  }

  /** Records that the newest configuration's migrations are complete. */
  async recordMoved(): Promise<void> {
    const put: Operation = { op: 'put', key: movedKey(this.newest.num), value: 'done' };
    while (true) {
      const outcome = await this.directory.call(put);
      if (outcome.status === 'ok') return;
    }
  }

  /** Returns true if that record is known to exist. Concurrent callers share one read. */
  async hasMoved(): Promise<boolean> {
    this.recordRead ??= this.directory
      .call({ op: 'get', key: movedKey(this.newest.num) })
      .finally(() => (this.recordRead = undefined));
    const outcome = await this.recordRead;
    return outcome.status === 'ok' && outcome.answer !== null;
  }
}
