import { defineMutant } from '#kit/mutant';
import type { ClientRequestArgs } from '#lab4';
import { shardOf } from '../../../../labs/lab5-sharding/types.ts';
import { ShardGroup } from '../../../../solutions/lab5-sharding/group.ts';
import { startWithGroup } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server replies `wrong-group` on arrival, even if it has not applied its log yet.',
  killers: ['5b-power-failure'],
  rule: 'calls-succeed',
});

class Mutant extends ShardGroup {
  protected override async onClientRequest(request: ClientRequestArgs) {
    const held = this.holdings[shardOf(request.operation.key)];
    if (!held || held.isFrozen) return { status: 'wrong-group' } as const;
    return super.onClientRequest(request);
  }
}

export const start = startWithGroup(Mutant);
