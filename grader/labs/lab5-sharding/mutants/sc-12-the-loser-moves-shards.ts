import { defineMutant } from '#kit/mutant';
import type { Change, Changed } from '../../../../labs/lab5-sharding/types.ts';
import { ShardController } from '../../../../solutions/lab5-sharding/controller.ts';
import { movesOf, nextConfig } from '../../../../solutions/lab5-sharding/balance.ts';
import { startWithController } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A controller migrates shards for a configuration that it failed to write.',
  killers: ['5c-two-controllers'],
  rule: 'moves-by-the-map',
});

class Mutant extends ShardController {
  override async change(change: Change): Promise<Changed> {
    for (;;) {
      const config = await this.configs.read();
      await this.finish();
      const next = nextConfig(config, change);
      if (next === config) return { status: 'ok', num: config.num };
      const hasWon = await this.configs.create(next);
      await Promise.all(movesOf(config, next).map((move) => this.moveShard(move)));
      if (hasWon) return { status: 'ok', num: next.num };
    }
  }
}

export const start = startWithController(Mutant);
