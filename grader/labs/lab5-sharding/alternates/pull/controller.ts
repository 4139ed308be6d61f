import type { NodeId } from '#harness';
import {
  FIRST_CONFIG,
  type Change,
  type Changed,
  type ClientEnv,
  type Config,
  type Controller,
  type CreateController,
} from '../../../../../labs/lab5-sharding/types.ts';
import { nextConfig } from './balance.ts';
import { Directory } from './directory.ts';

/** Only writes configurations. The groups migrate the shards themselves. */
class MapWriter implements Controller {
  readonly #directory: Directory;
  #newest: Config = FIRST_CONFIG;

  constructor(env: ClientEnv, directory: readonly NodeId[]) {
    this.#directory = new Directory(env, directory);
  }

  async change(change: Change): Promise<Changed> {
    this.#newest = await this.#directory.readNewest(this.#newest);
    for (;;) {
      const next = nextConfig(this.#newest, change);
      if (next === this.#newest) return { status: 'ok', num: next.num };
      const { config, isMine } = await this.#directory.decide(next);
      this.#newest = config;
      if (isMine) return { status: 'ok', num: config.num };
    }
  }
}

export const createController: CreateController = (env, directory) => new MapWriter(env, directory);
