/** Reads and writes configurations in the directory. For each number, the first writer wins. */
import type { Millis, NodeId } from '#harness';
import { start as kvNode, type Answer, type Clerk, type Operation } from '#lab4';
import {
  configKey,
  FIRST_CONFIG,
  type ClientEnv,
  type Config,
} from '../../../../../labs/lab5-sharding/types.ts';

/** How long to wait for the directory before retrying. */
const PATIENCE: Millis = 10_000;

export class Configs {
  readonly #env: ClientEnv;
  /** A Lab 4 clerk. The directory stores configuration n as JSON under `configKey(n)`. */
  readonly #directory: Clerk;
  /** A separate clerk for `hasMoved`, because the first may be in the middle of a call. */
  readonly #watcher: Clerk;
  /** The newest configuration that we have seen. The directory may have later ones. */
  newest: Config = FIRST_CONFIG;
  /** The configuration before `newest`, which identifies the old owners of moving shards. */
  previous: Config = FIRST_CONFIG;

  constructor(env: ClientEnv, directory: readonly NodeId[]) {
    this.#env = env;
    this.#directory = kvNode.createClerk(env, directory);
    this.#watcher = kvNode.createClerk(env, directory);
  }

  /**
   * Reads the configurations after `newest`, and returns the latest one found. Stops early if the
   * local clock reaches `deadline`.
   */
  async read(deadline: Millis = Infinity): Promise<Config> {
    for (;;) {
      const within = Math.min(deadline - this.#env.now(), PATIENCE);
      if (within <= 0) return this.newest;
      const key = configKey(this.newest.num + 1);
      const outcome = await this.#directory.call({ op: 'get', key }, { within });
      if (outcome.status !== 'ok') continue;
      if (outcome.answer === null) return this.newest;
      this.#learn(JSON.parse(outcome.answer) as Config);
    }
  }

  /** Tries to write a configuration. Returns true only if this call is known to have written it. */
  async create(config: Config): Promise<boolean> {
    const key = configKey(config.num);
    const value = JSON.stringify(config);
    const outcome = await this.#directory.call({ op: 'cas', key, expected: null, value });
    const isWritten = outcome.status === 'ok' && outcome.answer === null;
    if (isWritten) this.#learn(config);
    return isWritten;
  }

  /** Whether any controller has recorded that configuration `num` is fully migrated. */
  async hasMoved(num: number): Promise<boolean> {
    return (await this.#ask(this.#watcher, { op: 'get', key: `moved/${num}` })) !== null;
  }

  async noteMoved(num: number): Promise<void> {
    await this.#ask(this.#directory, { op: 'put', key: `moved/${num}`, value: 'yes' });
  }

  /** Retries until the directory answers. The operation must be idempotent. */
  async #ask(clerk: Clerk, operation: Operation): Promise<Answer> {
    for (;;) {
      const outcome = await clerk.call(operation);
      if (outcome.status === 'ok') return outcome.answer;
    }
  }

  #learn(next: Config): void {
    this.previous = this.newest;
    this.newest = next;
  }
}
