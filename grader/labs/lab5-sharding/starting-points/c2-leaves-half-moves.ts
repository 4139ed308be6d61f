/**
 * Starting point for step C2: a controller moves shards only for configurations that it created.
 */
import { startWith, type Parts } from '../../../../labs/lab5-sharding/node.ts';
import type { Change, Changed, CreateController } from '../../../../labs/lab5-sharding/types.ts';
import { movesOf, nextConfig } from '../../../../solutions/lab5-sharding/balance.ts';
import { Configs } from '../../../../solutions/lab5-sharding/configs.ts';
import { ShardController } from '../../../../solutions/lab5-sharding/controller.ts';
import { parts } from '../../../../solutions/lab5-sharding/index.ts';

export class LonelyController extends ShardController {
  protected override async recover(): Promise<void> {}

  protected override async finish(): Promise<void> {
    const { previous, newest } = this.configs;
    await this.moveShards(movesOf(previous, newest));
  }

  protected override async isOver(): Promise<boolean> {
    return false;
  }

  override async change(change: Change): Promise<Changed> {
    for (;;) {
      const config = await this.configs.read();
      const next = nextConfig(config, change);
      if (next === config) return { status: 'ok', num: config.num };
      if (!(await this.configs.create(next))) continue;
      await this.finish();
      return { status: 'ok', num: next.num };
    }
  }
}

const createController: CreateController = (env, directory) =>
  new LonelyController(env, new Configs(env, directory)).start();

export const partsWithoutRecovery: Parts = { ...parts, createController };

export const start = startWith(partsWithoutRecovery);
