import { defineMutant } from '#kit/mutant';
import { ShardGroup } from '../../../../solutions/lab5-sharding/group.ts';
import { startWithGroup } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A group assigns client IDs from a counter that isn't included in its snapshots.",
  killers: ['5c-old-snapshot'],
  rule: 'gives-name-once',
});

class Mutant extends ShardGroup {
  protected clients = 0;

  protected override createClientId(): string {
    return `${this.id}/${++this.clients}`;
  }
}

export const start = startWithGroup(Mutant);
