import type { ClientRequestArgs } from '#lab4';
import { defineMutant } from '#kit/mutant';
import { shardOf } from '../../../../labs/lab5-sharding/types.ts';
import { kv, ShardGroup } from '../../../../solutions/lab5-sharding/group.ts';
import { startWithGroup } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A group answers requests for shards that it does not have, as if they were empty.',
  killers: ['5b-static'],
  rule: 'no-lost-update',
});

class Mutant extends ShardGroup {
  protected override answerRequest(request: ClientRequestArgs) {
    const shard = shardOf(request.operation.key);
    if (!this.holdings[shard]) this.setHolding(shard, { num: 0, state: kv.empty, isFrozen: false });
    return super.answerRequest(request);
  }
}

export const start = startWithGroup(Mutant);
