/** Starting point for step D4: a shard moves without its locks. */
import { startWith, type Parts } from '../../../../labs/lab5-sharding/node.ts';
import type { CreateGroup } from '../../../../labs/lab5-sharding/types.ts';
import { parts } from '../../../../solutions/lab5-sharding/index.ts';
import { LockKeepingGroup } from '../mutants/d4-locks-stay-behind.ts';

export { LockKeepingGroup };

const createTransactionGroup: CreateGroup = (env, group, _directory, createRaft) =>
  new LockKeepingGroup(env, group, createRaft).start();

export const partsWithoutMovingLocks: Parts = { ...parts, createTransactionGroup };

export const start = startWith(partsWithoutMovingLocks);
