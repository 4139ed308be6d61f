/**
 * A slow but correct program. Controllers start late, back off, move one shard at a
 * time, and wait 1.5 seconds before each delete. Clerks wait before they read the map again.
 */
import type { Millis } from '#harness';
import { startWith } from '../../../../../labs/lab5-sharding/node.ts';
import type { Change, Changed } from '../../../../../labs/lab5-sharding/types.ts';
import { nextConfig, type Move } from '../../../../../solutions/lab5-sharding/balance.ts';
import { RoutedClerk } from '../../../../../solutions/lab5-sharding/clerk.ts';
import { Configs } from '../../../../../solutions/lab5-sharding/configs.ts';
import { ShardController } from '../../../../../solutions/lab5-sharding/controller.ts';
import { parts } from '../../../../../solutions/lab5-sharding/index.ts';

class SlowController extends ShardController {
  protected override async recover(): Promise<void> {
    await this.env.sleep(1000);
    await super.recover();
  }

  /** Resolves as soon as the configuration is written. The next change waits for its moves. */
  override async change(change: Change): Promise<Changed> {
    await this.recovery;
    for (;;) {
      const config = await this.configs.read();
      await this.finish();
      const next = nextConfig(config, change);
      if (next === config) return { status: 'ok', num: config.num };
      if (!(await this.configs.create(next))) continue;
      this.recovery = this.finish();
      this.env.spawn('move shards', () => this.recovery);
      return { status: 'ok', num: next.num };
    }
  }

  protected override async moveShards(moves: readonly Move[]): Promise<void> {
    const deletes: Promise<unknown>[] = [];
    for (const { shard, num, from, to } of moves) {
      await this.env.sleep(100);
      const state = from ? (await this.ask(from, 'FreezeShard', { shard, num }))?.state : null;
      if (from && !state) continue;
      const installed = await this.ask(to, 'InstallShard', { shard, num, state: state ?? null });
      if (from && installed)
        deletes.push(
          this.env.sleep(1500).then(() => this.ask(from, 'DeleteShard', { shard, num })),
        );
    }
    await Promise.all(deletes);
  }

  protected override async isOver(num: number): Promise<boolean> {
    await this.env.sleep(500);
    return super.isOver(num);
  }
}

class SlowClerk extends RoutedClerk {
  protected override async readMap(deadline: Millis): Promise<void> {
    await this.env.sleep(Math.max(0, deadline - this.env.now()) / 2);
    await super.readMap(deadline);
  }
}

export const start = startWith({
  ...parts,
  createController: (env, directory) =>
    new SlowController(env, new Configs(env, directory)).start(),
  createClerk: (env, directory) => new SlowClerk(env, new Configs(env, directory)),
});
