/**
 * A3. Reads and writes the configurations in the directory. If two controllers write the same
 * configuration number, the first write wins.
 */
import { todo, type NodeId } from '#harness';
import { start as kvNode, type Clerk } from '#lab4';
import { FIRST_CONFIG, type ClientEnv, type Config } from './types.ts';

export class Configs {
  /** A Lab 4 clerk for the directory, which holds configuration 7 as JSON at `configKey(7)`. */
  readonly directory: Clerk;
  /** The newest configuration that this node knows. Other nodes may have written newer ones. */
  newest: Config = FIRST_CONFIG;

  constructor(env: ClientEnv, directory: readonly NodeId[]) {
    this.directory = kvNode.createClerk(env, directory);
  }

  /** A3. Reads every configuration after `newest`, and returns the latest one. */
  async read(): Promise<Config> {
    return todo('A3');
  }

  /** A3. Tries to write `config` to the directory. Returns true if this call wrote it. */
  async create(config: Config): Promise<boolean> {
    return todo('A3');
  }
}
