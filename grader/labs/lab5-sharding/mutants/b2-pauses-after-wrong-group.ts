import { defineMutant } from '#kit/mutant';
import { RoutedClerk } from '../../../../solutions/lab5-sharding/clerk.ts';
import { startWithClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A clerk pauses after `wrong-group` even if its call's deadline comes first.",
  killers: ['5b-old-map'],
  rule: 'ends-by-deadline',
});

class Mutant extends RoutedClerk {
  protected override async route(...asked: Parameters<RoutedClerk['route']>) {
    const reply = await super.route(...asked);
    if (reply && this.needsFreshMap) await this.env.sleep(50);
    return reply;
  }
}

export const start = startWithClerk(Mutant);
