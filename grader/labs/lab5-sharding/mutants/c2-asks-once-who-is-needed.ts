import { defineMutant } from '#kit/mutant';
import { ShardController } from '../../../../solutions/lab5-sharding/controller.ts';
import { startWithController } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'A controller checks whether the migrations are complete only once, before it starts them.',
  killers: ['5c-switched-off'],
  rule: 'changes-succeed',
});

class Mutant extends ShardController {
  protected override async finish(): Promise<void> {
    const { num } = this.configs.newest;
    if (await this.configs.hasMoved(num)) this.finished = num;
    await super.finish();
  }

  protected override async isOver(): Promise<boolean> {
    return false;
  }
}

export const start = startWithController(Mutant);
