import { defineMutant } from '#kit/mutant';
import { ShardController } from '../../../../solutions/lab5-sharding/controller.ts';
import { startWithController } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A controller changes the shard map before it has finished earlier migrations.',
  killers: ['5c-hurry'],
  rule: 'shards-arrive',
});

class Mutant extends ShardController {
  protected override async recover(): Promise<void> {
    await this.configs.read();
    this.env.spawn('finish the old moves', () => this.finish());
  }

  protected override async finish(): Promise<void> {
    const { num } = this.configs.newest;
    if (num === this.finished) return;
    const moves = super.finish();
    this.finished = num;
    await moves;
  }
}

export const start = startWithController(Mutant);
