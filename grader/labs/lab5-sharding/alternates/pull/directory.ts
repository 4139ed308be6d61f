import type { Millis, NodeId } from '#harness';
import type { Answer, Operation } from '#lab4';
import { configKey, type ClientEnv, type Config } from '../../../../../labs/lab5-sharding/types.ts';
import { Servers } from './servers.ts';

const RETRY_PAUSE: Millis = 100;

const parseConfig = (text: string): Config => JSON.parse(text) as Config;

/**
 * A client for the configuration store. It needs no session because its requests are idempotent:
 * they are reads, or a `cas` that expects an empty key and so succeeds at most once.
 */
export class Directory {
  readonly #env: ClientEnv;
  readonly #servers: Servers;

  constructor(env: ClientEnv, servers: readonly NodeId[]) {
    this.#env = env;
    this.#servers = new Servers(servers);
  }

  /** Returns null if the configuration doesn't exist yet, or undefined if no server answered. */
  async read(num: number): Promise<Config | null | undefined> {
    const answer = await this.#request({ op: 'get', key: configKey(num) });
    return typeof answer === 'string' ? parseConfig(answer) : answer;
  }

  /** Reads forward from `known` and returns the newest configuration. */
  async readNewest(known: Config): Promise<Config> {
    const answer = await this.#insist({ op: 'get', key: configKey(known.num + 1) });
    return answer === null ? known : this.readNewest(parseConfig(answer));
  }

  /**
   * Tries to write `config`. Resolves with the configuration that ends up stored under its number,
   * which may be another controller's.
   */
  async decide(config: Config): Promise<{ readonly config: Config; readonly isMine: boolean }> {
    const key = configKey(config.num);
    const value = JSON.stringify(config);
    const answer = await this.#insist({ op: 'cas', key, expected: null, value });
    // If the stored value equals ours, an earlier attempt of this request may have written it.
    const isMine = answer === null || answer === value;
    return { config: isMine ? config : parseConfig(answer), isMine };
  }

  /** Retries until the directory answers. */
  async #insist(operation: Operation): Promise<Answer> {
    for (;;) {
      const answer = await this.#request(operation);
      if (answer !== undefined) return answer;
      await this.#env.sleep(RETRY_PAUSE);
    }
  }

  async #request(operation: Operation): Promise<Answer | undefined> {
    const reply = await this.#servers.ask((server, options) =>
      this.#env.rpc.call(server, 'ClientRequest', { operation }, options),
    );
    return reply?.answer;
  }
}
