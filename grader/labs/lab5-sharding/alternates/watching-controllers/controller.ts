/** Updates the shard map and then migrates the shards. Several controllers may run concurrently. */
import type { Args, Millis, NodeId, Reply } from '#harness';
import type {
  Change,
  Changed,
  Config,
  ClientEnv,
  Controller,
  CreateController,
  ShardProtocol,
} from '../../../../../labs/lab5-sharding/types.ts';
import { movesOf, nextConfig, type Move } from './balance.ts';
import { Configs } from './configs.ts';

type Steps = Pick<ShardProtocol, 'FreezeShard' | 'InstallShard' | 'DeleteShard'>;
type Done<Step extends keyof Steps> = Extract<Reply<Steps, Step>, { status: 'ok' }>;

/** The RPC timeout for a migration step. */
const TIMEOUT: Millis = 300;
/** How long to wait before retrying, after every server in a group has failed. */
const PAUSE: Millis = 50;
/** How often to check whether another controller has finished the current migration. */
const WATCH_INTERVAL: Millis = 400;

class WatchingController implements Controller {
  readonly #env: ClientEnv;
  readonly #configs: Configs;
  /** Resolves once any migration that was in progress at startup has finished. */
  readonly #started: Promise<unknown>;
  /** The highest configuration that is known to be fully migrated. */
  #finished = 0;

  constructor(env: ClientEnv, directory: readonly NodeId[]) {
    this.#env = env;
    this.#configs = new Configs(env, directory);
    this.#started = this.#catchUp();
    env.spawn('watch the others', () => this.#watchOthers());
  }

  async change(change: Change): Promise<Changed> {
    await this.#started;
    for (;;) {
      const config = await this.#catchUp();
      const next = nextConfig(config, change);
      if (next !== config && !(await this.#configs.create(next))) continue;
      await this.#finishMoves();
      return { status: 'ok', num: next.num };
    }
  }

  /** Reads the newest configuration and finishes its migration, regardless of who wrote it. */
  async #catchUp(): Promise<Config> {
    const config = await this.#configs.read();
    await this.#finishMoves();
    return config;
  }

  /**
   * Finishes the newest configuration's migration. Earlier ones are already done, because
   * controllers finish each migration before they write the next configuration.
   */
  async #finishMoves(): Promise<void> {
    const { previous, newest } = this.#configs;
    if (newest.num <= this.#finished) return;
    await Promise.all(movesOf(previous, newest).map((move) => this.#moveShard(move)));
    await this.#configs.noteMoved(newest.num);
    this.#finished = newest.num;
  }

  /**
   * Polls the directory to see whether another controller has finished the migration. If so, we
   * must stop retrying, because a group that has left may already be shut down.
   */
  async #watchOthers(): Promise<void> {
    for (;;) {
      await this.#env.sleep(WATCH_INTERVAL);
      const { num } = this.#configs.newest;
      if (num > this.#finished && (await this.#configs.hasMoved(num))) this.#finished = num;
    }
  }

  async #moveShard({ shard, num, from, to }: Move): Promise<void> {
    const args = { shard, num };
    if (!from) {
      await this.#ask(to, 'InstallShard', { ...args, state: null });
      return;
    }
    const frozen = await this.#ask(from, 'FreezeShard', args);
    // Another controller has already finished this move.
    if (!frozen?.state) return;
    const installed = await this.#ask(to, 'InstallShard', { ...args, state: frozen.state });
    if (installed) await this.#ask(from, 'DeleteShard', args);
  }

  /** Retries a step until it succeeds. Returns undefined if the migration finishes first. */
  async #ask<Step extends keyof Steps>(
    servers: readonly NodeId[],
    step: Step,
    args: Args<Steps, Step>,
  ): Promise<Done<Step> | undefined> {
    while (this.#finished < args.num) {
      for (const server of servers) {
        const reply = await this.#env.rpc.call(server, step, args, { timeout: TIMEOUT });
        if (reply?.status === 'ok') return reply as Done<Step>;
      }
      await this.#env.sleep(PAUSE);
    }
    return undefined;
  }
}

export const createController: CreateController = (env, directory) =>
  new WatchingController(env, directory);
