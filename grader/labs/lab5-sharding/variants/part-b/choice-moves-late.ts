/** A controller whose `change` resolves at once, and whose shards move almost too late. */
import type { Millis } from '#harness';
import type { Change, Changed } from '../../../../../labs/lab5-sharding/types.ts';
import { nextConfig } from '../../../../../solutions/lab5-sharding/balance.ts';
import { ShardController } from '../../../../../solutions/lab5-sharding/controller.ts';
import { startWithController } from '../../mutants/shared/start-with.ts';

const DELAY: Millis = 4500;

class Variant extends ShardController {
  #changes = 0;

  override async change(change: Change): Promise<Changed> {
    const number = ++this.#changes;
    await this.recovery;
    for (;;) {
      const config = await this.configs.read();
      await this.finish();
      const next = nextConfig(config, change);
      if (next === config) return { status: 'ok', num: config.num };
      if (!(await this.configs.create(next))) continue;
      this.env.spawn('move shards', () => this.#finishLater(number));
      return { status: 'ok', num: next.num };
    }
  }

  /** A later change finishes the migrations itself. */
  async #finishLater(number: number): Promise<void> {
    await this.env.sleep(DELAY);
    if (number !== this.#changes) return;
    this.recovery = this.finish();
    await this.recovery;
  }
}

export const start = startWithController(Variant);
