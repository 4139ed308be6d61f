/** Changes the shard map and migrates shards. Several controllers may run concurrently. */
import type { Args, Millis, NodeId, Reply } from '#harness';
import type { Key, KvProtocol, Operation } from '#lab4';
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

const TIMEOUT: Millis = 300;
const PAUSE: Millis = 50;

type Protocol = KvProtocol & ShardProtocol;
type Step = 'FreezeShard' | 'InstallShard' | 'DeleteShard';
type Accepted<M extends Step> = Extract<Reply<Protocol, M>, { status: 'ok' }>;

const movedKey = (num: number): Key => `moved/${num}`;

class ShardController implements Controller {
  readonly env: ClientEnv;
  readonly configs: Configs;
  readonly recovery: Promise<void>;
  /** The newest configuration whose migrations this controller has run. */
  finishedNum = 0;
  /** The read of the completion record that is in flight, shared by all migrations. */
  recordCheck: Promise<boolean> | undefined;

  constructor(env: ClientEnv, directory: readonly NodeId[]) {
    this.env = env;
    this.configs = new Configs(env, directory);
    this.recovery = this.configs.read().then(() => this.finishNewest());
  }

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

  /** Runs all migrations of the newest configuration, and records that they are complete. */
  async finishNewest(): Promise<void> {
    const { previous, newest, directory } = this.configs;
    if (this.finishedNum === newest.num) return;
    await Promise.all(movesOf(previous, newest).map((move) => this.moveShard(move)));
    const record: Operation = { op: 'put', key: movedKey(newest.num), value: 'done' };
    while ((await directory.call(record)).status !== 'ok');
    this.finishedNum = newest.num;
  }

  async moveShard({ shard, num, from, to }: Move): Promise<void> {
    if (!from) {
      await this.send(to, 'InstallShard', { shard, num, state: null });
      return;
    }
    const frozen = await this.send(from, 'FreezeShard', { shard, num });
    if (!frozen || frozen.state === null) return;
    const installed = await this.send(to, 'InstallShard', { shard, num, state: frozen.state });
    if (!installed) return;
    await this.send(from, 'DeleteShard', { shard, num });
  }

  /** Repeats a request until it is accepted. Returns undefined if the migrations are complete. */
  async send<M extends Step>(
    servers: readonly NodeId[],
    method: M,
    args: Args<Protocol, M>,
  ): Promise<Accepted<M> | undefined> {
    while (true) {
      for (const server of servers) {
        const reply = await this.env.rpc.call(server, method, args, { timeout: TIMEOUT });
        if (reply?.status === 'ok') return reply as Accepted<M>;
      }
      if (await this.isRecorded(args.num)) return undefined;
      await this.env.sleep(PAUSE);
    }
  }

  isRecorded(num: number): Promise<boolean> {
    this.recordCheck ??= this.configs.directory
      .call({ op: 'get', key: movedKey(num) })
      .then((outcome) => {
        this.recordCheck = undefined;
        return outcome.status === 'ok' && outcome.answer !== null;
      });
    return this.recordCheck;
  }
}

export const createController: CreateController = (env, directory) =>
  new ShardController(env, directory);
