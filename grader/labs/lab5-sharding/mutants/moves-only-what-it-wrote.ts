import { defineMutant } from '#kit/mutant';
import type { Change, Changed } from '../../../../labs/lab5-sharding/types.ts';
import { nextConfig } from '../../../../solutions/lab5-sharding/balance.ts';
import { ShardController } from '../../../../solutions/lab5-sharding/controller.ts';
import { startWithController } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A controller moves no shards if it finds that the map already includes its change.',
  killers: ['5c-unknown-write'],
  rule: 'shards-arrive',
});

class Mutant extends ShardController {
  override async change(change: Change): Promise<Changed> {
    await this.recovery;
    for (;;) {
      const config = await this.configs.read();
      const next = nextConfig(config, change);
      if (next === config) return { status: 'ok', num: config.num };
      await this.finish();
      if (!(await this.configs.create(next))) continue;
      await this.finish();
      return { status: 'ok', num: next.num };
    }
  }
}

export const start = startWithController(Mutant);
