/**
 * A3. Reads and writes the configurations in the directory. If two controllers write the same
 * configuration number, the first write wins.
 */
import type { NodeId } from '#harness';
import { start as kvNode, type Clerk } from '#lab4';
import {
  configKey,
  FIRST_CONFIG,
  type ClientEnv,
  type Config,
} from '../../../../../labs/lab5-sharding/types.ts';

export class Configs {
  /** A Lab 4 clerk for the directory, which holds configuration 7 as JSON at `configKey(7)`. */
  readonly directory: Clerk;
  /** The newest configuration that this node knows. Other nodes may have written newer ones. */
  newest: Config = FIRST_CONFIG;
  /** The configuration before `newest`. */
  previous: Config = FIRST_CONFIG;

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
    const outcome = await this.directory.call({
      op: 'cas',
      key: configKey(config.num),
      expected: null,
      value: JSON.stringify(config),
    });
    const isWritten = outcome.status === 'ok' && outcome.answer === null;
    if (isWritten) this.advanceTo(config);
    return isWritten;
  }

  advanceTo(config: Config): void {
    this.previous = this.newest;
    this.newest = config;
  }
}
