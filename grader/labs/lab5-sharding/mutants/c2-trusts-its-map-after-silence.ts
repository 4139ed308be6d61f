import { defineMutant } from '#kit/mutant';
import { RoutedClerk } from '../../../../solutions/lab5-sharding/clerk.ts';
import { startWithClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A clerk rereads the shard map after `wrong-group`, but not after a timeout.',
  killers: ['5c-switched-off', '5b-old-map'],
  rule: 'calls-succeed',
});

class Mutant extends RoutedClerk {
  protected override async route(...asked: Parameters<RoutedClerk['route']>) {
    const reply = await super.route(...asked);
    if (!reply) this.needsFreshMap = false;
    return reply;
  }
}

export const start = startWithClerk(Mutant);
