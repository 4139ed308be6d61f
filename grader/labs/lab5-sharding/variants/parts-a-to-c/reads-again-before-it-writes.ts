/** Finishing a move takes a while, so a controller looks for newer configurations after it. */
import { ShardController } from '../../../../../solutions/lab5-sharding/controller.ts';
import { startWithController } from '../../mutants/shared/start-with.ts';

class CarefulController extends ShardController {
  protected override async finish(): Promise<void> {
    do await super.finish();
    while ((await this.configs.readNext()) !== false);
  }
}

export const start = startWithController(CarefulController);
