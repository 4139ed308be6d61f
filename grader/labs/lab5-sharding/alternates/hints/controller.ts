/** Changes the shard map and migrates shards. Several controllers may run concurrently. */
import type { Args, Millis, NodeId, Reply } from '#harness';
import { movesOf, nextConfig, type Move } from './balance.ts';
import { Configs } from './configs.ts';
import type {
  Change,
  Changed,
  ClientEnv,
  Controller,
  CreateController,
  ShardProtocol,
} from '../../../../../labs/lab5-sharding/types.ts';

/** How long to wait for one server's reply. */
const TIMEOUT: Millis = 300;
/** The pause after no server of a group has accepted a request. */
const PAUSE: Millis = 50;

type Step = 'FreezeShard' | 'InstallShard' | 'DeleteShard';
/** The `ok` reply to a migration request. */
type Accepted<M extends Step> = Extract<Reply<ShardProtocol, M>, { status: 'ok' }>;

class ShardController implements Controller {
  readonly env: ClientEnv;
  readonly configs: Configs;
  /** Resolves when the migrations that this controller found at startup are complete. */
  readonly recovery: Promise<void>;
  /** The newest configuration whose migrations this controller has finished. */
  finishedNum = 0;

  constructor(env: ClientEnv, directory: readonly NodeId[]) {
    this.env = env;
    this.configs = new Configs(env, directory);
    this.recovery = this.recover();
  }

  async recover(): Promise<void> {
    await this.configs.read();
    await this.finishNewest();
  }

  /** A3: read, compute and write the next configuration, even in a race. B3: migrate shards. */
  async change(change: Change): Promise<Changed> {
    await this.recovery;
    while (true) {
      const current = await this.configs.read();
      await this.finishNewest();
      const next = nextConfig(current, change);
      if (next === current) return { status: 'ok', num: current.num };
      if (!(await this.configs.create(next))) continue;
      await this.finishNewest();
      return { status: 'ok', num: next.num };
    }
  }

  /** Runs all migrations of the newest configuration, whichever controller wrote it. */
  async finishNewest(): Promise<void> {
    const { previous, newest } = this.configs;
    if (this.finishedNum === newest.num) return;
    await Promise.all(movesOf(previous, newest).map((move) => this.moveShard(move)));
    await this.configs.recordMoved();
    this.finishedNum = newest.num;
  }

  /** B3: freeze, install. B5: delete. Try a group's servers in turn until one replies `ok`. */
  async moveShard(move: Move): Promise<void> {
    const { shard, num, from, to } = move;
    if (from === null) {
      await this.send(to, 'InstallShard', { shard, num, state: null });
      return;
    }
    const frozen = await this.send(from, 'FreezeShard', { shard, num });
    if (!frozen || frozen.state === null) return;
    const installed = await this.send(to, 'InstallShard', { shard, num, state: frozen.state });
    if (!installed) return;
    await this.send(from, 'DeleteShard', { shard, num });
  }

  /**
   * Repeats a request until one of a group's servers replies `ok`. Returns undefined if the
   * configuration's migrations turn out to be complete.
   */
  async send<M extends Step>(
    servers: readonly NodeId[],
    method: M,
    args: Args<ShardProtocol, M>,
  ): Promise<Accepted<M> | undefined> {
    while (true) {
      for (const server of servers) {
        const reply = await this.env.rpc.call(server, method, args, { timeout: TIMEOUT });
        if (reply?.status === 'ok') return reply as Accepted<M>;
      }
      if (await this.configs.hasMoved()) return undefined;
      await this.env.sleep(PAUSE);
    }
  }
}

export const createController: CreateController = (env, directory) =>
  new ShardController(env, directory);
