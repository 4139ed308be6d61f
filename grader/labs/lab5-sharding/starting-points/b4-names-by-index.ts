/**
 * Starting point for step B4: sessions move with their shard, but client IDs are log indexes, as in
 * Lab 4.
 */
import { startWith, type Parts } from '../../../../labs/lab5-sharding/node.ts';
import type { CreateGroup } from '../../../../labs/lab5-sharding/types.ts';
import { ShardGroup } from '../../../../solutions/lab5-sharding/group.ts';
import { partsWithoutDelete } from './b5-keeps-what-it-gave-away.ts';
import { decisionsWithoutNumbers } from './c1-knows-no-numbers.ts';

export class IndexNamingGroup extends ShardGroup {
  protected override createClientId(index: number): string {
    return `${index}`;
  }
}

const createGroup: CreateGroup = (env, group, _directory, createRaft) =>
  new IndexNamingGroup(env, group, createRaft, decisionsWithoutNumbers).start();

export const partsWithIndexNames: Parts = { ...partsWithoutDelete, createGroup };

export const start = startWith(partsWithIndexNames);
