import { defineMutant } from '#kit/mutant';
import { RoutedClerk } from '../../../../solutions/lab5-sharding/clerk.ts';
import { startWithClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A clerk waits for the shard map even after the deadline of its call.',
  killers: ['5b-old-map'],
  rule: 'ends-by-deadline',
});

class Mutant extends RoutedClerk {
  protected override async readMap(deadline: number): Promise<void> {
    await this.configs.read();
    await this.env.sleep(Math.max(0, Math.min(50, deadline - this.env.now())));
  }
}

export const start = startWithClerk(Mutant);
