import { defineMutant } from '#kit/mutant';
import { ShardGroup } from '../../../../solutions/lab5-sharding/group.ts';
import { startWithGroup } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A group uses only the log index of a registration as the client ID.',
  killers: ['5b-names'],
  rule: 'gives-name-once',
});

class Mutant extends ShardGroup {
  protected override createClientId(index: number): string {
    return `${index}`;
  }
}

export const start = startWithGroup(Mutant);
