import { defineMutant } from '#kit/mutant';
import { ShardController } from '../../../../solutions/lab5-sharding/controller.ts';
import { startWithController } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A controller keeps retrying requests to a group that has left and been shut down.',
  killers: ['5c-switched-off'],
  rule: 'changes-succeed',
});

class Mutant extends ShardController {
  protected override async isOver(): Promise<boolean> {
    return false;
  }
}

export const start = startWithController(Mutant);
