import type { ClientRequestArgs } from '#lab4';
import { defineMutant } from '#kit/mutant';
import { ShardGroup } from '../../../../solutions/lab5-sharding/group.ts';
import { startWithGroup } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A group stops serving all of its shards while one of them is migrating.',
  killers: ['5b-one-group-is-down'],
  rule: 'serves-meanwhile',
});

class Mutant extends ShardGroup {
  protected override answerRequest(request: ClientRequestArgs) {
    const isMoving = Object.values(this.holdings).some(
      (held) => held.isFrozen && held.state !== null,
    );
    return isMoving ? ({ status: 'unknown' } as const) : super.answerRequest(request);
  }
}

export const start = startWithGroup(Mutant);
