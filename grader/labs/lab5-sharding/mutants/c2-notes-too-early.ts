import { defineMutant } from '#kit/mutant';
import { ShardController } from '../../../../solutions/lab5-sharding/controller.ts';
import { startWithController } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A controller records that the migrations are complete before it runs them.',
  killers: ['5b-one-group-is-down'],
  rule: 'shards-arrive',
});

class Mutant extends ShardController {
  protected override async finish(): Promise<void> {
    const { num } = this.configs.newest;
    if (num !== this.finished) await this.configs.noteMoved(num);
    await super.finish();
  }
}

export const start = startWithController(Mutant);
