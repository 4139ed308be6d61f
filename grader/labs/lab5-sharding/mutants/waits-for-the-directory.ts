import type { Millis } from '#harness';
import { defineMutant } from '#kit/mutant';
import { RoutedClerk } from '../../../../solutions/lab5-sharding/clerk.ts';
import { startWithClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'After any failed request, a clerk sends nothing until it has reread the map.',
  killers: ['5b-no-directory'],
  rule: 'serves-meanwhile',
});

class Mutant extends RoutedClerk {
  protected override async readMap(deadline: Millis): Promise<void> {
    const left = (): Millis => Math.max(0, deadline - this.env.now());
    const { num } = this.configs.newest;
    while (await this.configs.readNext({ within: left() })) continue;
    if (this.configs.newest.num === num) await this.env.sleep(Math.min(50, left()));
  }
}

export const start = startWithClerk(Mutant);
