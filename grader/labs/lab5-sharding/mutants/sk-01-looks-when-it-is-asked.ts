import type { ClientRequestArgs } from '#lab4';
import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab5-sharding/node.ts';
import { shardOf, type CreateGroup } from '../../../../labs/lab5-sharding/types.ts';
import { ShardGroup } from '../../../../solutions/lab5-sharding/group.ts';
import { holdingDecisions } from '../../../../solutions/lab5-sharding/holdings.ts';
import { parts } from '../../../../solutions/lab5-sharding/index.ts';

export const declaration = defineMutant({
  mistake:
    'A group checks shard ownership when a request arrives, but not when it applies the request.',
  killers: ['5b-under-way'],
  rule: 'no-lost-update',
});

class Mutant extends ShardGroup {
  protected override async onClientRequest(request: ClientRequestArgs) {
    const held = this.holdings[shardOf(request.operation.key)];
    if (!held || held.isFrozen) return { status: 'wrong-group' } as const;
    return super.onClientRequest(request);
  }
}

const createGroup: CreateGroup = (env, group, _directory, createRaft) =>
  new Mutant(env, group, createRaft, {
    ...holdingDecisions,
    isServing: ({ state }) => state !== null,
  }).start();

export const start = startWith({ ...parts, createGroup });
