import type { Millis } from '#harness';
import { defineMutant } from '#kit/mutant';
import { RoutedClerk } from '../../../../solutions/lab5-sharding/clerk.ts';
import { startWithClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A clerk retries without pausing while its shard is migrating.',
  killers: ['5b-one-group-is-down'],
  rule: 'asks-seldom',
});

class Mutant extends RoutedClerk {
  protected override async readMap(deadline: Millis): Promise<void> {
    await this.configs.readNext({ within: Math.max(0, deadline - this.env.now()) });
  }
}

export const start = startWithClerk(Mutant);
