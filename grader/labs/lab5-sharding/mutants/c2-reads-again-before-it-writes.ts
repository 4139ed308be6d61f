import { defineMutant } from '#kit/mutant';
import type { Change, Changed } from '../../../../labs/lab5-sharding/types.ts';
import { nextConfig } from '../../../../solutions/lab5-sharding/balance.ts';
import { ShardController } from '../../../../solutions/lab5-sharding/controller.ts';
import { startWithController } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A controller finishes one configuration's migrations, but then builds on a newer one.",
  killers: ['5c-newer-map'],
  rule: 'shards-arrive',
});

class Mutant extends ShardController {
  override async change(change: Change): Promise<Changed> {
    await this.recovery;
    for (;;) {
      await this.configs.read();
      await this.finish();
      const config = await this.configs.read();
      const next = nextConfig(config, change);
      if (next === config) return { status: 'ok', num: config.num };
      if (!(await this.configs.create(next))) continue;
      await this.finish();
      return { status: 'ok', num: next.num };
    }
  }
}

export const start = startWithController(Mutant);
