import type { Millis } from '#harness';
import { defineMutant } from '#kit/mutant';
import { RoutedClerk } from '../../../../solutions/lab5-sharding/clerk.ts';
import { startWithClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A clerk's pause before a retry can run past its deadline.",
  killers: ['5b-old-map'],
  rule: 'ends-by-deadline',
});

class Mutant extends RoutedClerk {
  protected override async readMap(deadline: Millis): Promise<void> {
    const { num } = this.configs.newest;
    await super.readMap(deadline);
    if (this.configs.newest.num === num) await this.env.sleep(50);
  }
}

export const start = startWithClerk(Mutant);
