import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab5-sharding/node.ts';
import type { Change, Changed, CreateController } from '../../../../labs/lab5-sharding/types.ts';
import { Configs } from '../../../../solutions/lab5-sharding/configs.ts';
import { ShardController } from '../../../../solutions/lab5-sharding/controller.ts';
import { nextConfig } from '../../../../solutions/lab5-sharding/balance.ts';
import { parts } from '../../../../solutions/lab5-sharding/index.ts';

export const declaration = defineMutant({
  mistake:
    "A controller writes a new configuration without finishing the previous one's migrations.",
  killers: ['5c-crash-created'],
  rule: 'changes-succeed',
});

class Mutant extends ShardController {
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

export const createController: CreateController = (env, directory) =>
  new Mutant(env, new Configs(env, directory)).start();

export const start = startWith({ ...parts, createController });
