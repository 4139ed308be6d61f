import { defineMutant } from '#kit/mutant';
import { ShardController } from '../../../../solutions/lab5-sharding/controller.ts';
import { startWithController } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'A controller runs `change` concurrently with its recovery, and both use the same clerk.',
  killers: ['5a-old-map'],
  rule: 'one-call-at-a-time',
  curedByWaits: { call: 'The delay lets recovery finish before the change begins.' },
});

class Mutant extends ShardController {
  override start(): this {
    this.env.spawn('finish what others began', () => this.recover());
    return this;
  }
}

export const start = startWithController(Mutant);
