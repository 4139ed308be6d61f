/** Starting point for step B1: controllers agree on a shard map, but groups aren't implemented. */
import { todo } from '#harness';
import { startWith, type Parts } from '../../../../labs/lab5-sharding/node.ts';
import type { CreateGroup } from '../../../../labs/lab5-sharding/types.ts';
import { ShardGroup } from '../../../../solutions/lab5-sharding/group.ts';
import { partsWithoutClerks } from './b2-no-clerks.ts';

class EmptyGroup extends ShardGroup {
  override apply(): never {
    return todo('B1');
  }
}

const createGroup: CreateGroup = (env, group, _directory, createRaft) =>
  new EmptyGroup(env, group, createRaft).start();

export const partsWithoutGroups: Parts = { ...partsWithoutClerks, createGroup };

export const start = startWith(partsWithoutGroups);
