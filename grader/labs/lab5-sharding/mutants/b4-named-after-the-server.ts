import { defineMutant } from '#kit/mutant';
import { ShardGroup } from '../../../../solutions/lab5-sharding/group.ts';
import { startWithGroup } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A server builds client IDs from its own ID instead of its group's ID.",
  killers: ['5b-groups-of-three'],
  rule: 'replicas-agree',
});

class Mutant extends ShardGroup {
  protected override createClientId(index: number): string {
    return `${this.env.id}/${index}`;
  }
}

export const start = startWithGroup(Mutant);
