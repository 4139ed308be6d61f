import { defineMutant } from '#kit/mutant';
import { ShardController } from '../../../../solutions/lab5-sharding/controller.ts';
import { startWithController } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "On startup, a controller doesn't finish the migrations that other controllers began.",
  killers: ['5c-all-restart'],
  rule: 'shards-arrive',
});

class Mutant extends ShardController {
  protected override async recover(): Promise<void> {
    await this.configs.read();
  }
}

export const start = startWithController(Mutant);
