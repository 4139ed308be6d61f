/** For the erasure test: the solution, with a method that empties a server's data. */
import { startWith, type Start } from '../../../../../labs/lab5-sharding/node.ts';
import type { CreateGroup, GroupEnv } from '../../../../../labs/lab5-sharding/types.ts';
import { createGroup, kv, type ShardGroup } from '../../../../../solutions/lab5-sharding/group.ts';
import { parts } from '../../../../../solutions/lab5-sharding/index.ts';
import { createTransactionGroup } from '../../../../../solutions/lab5-sharding/transactions.ts';

function eraseShards(group: ShardGroup): void {
  for (const [shard, held] of Object.entries(group['holdings']))
    if (held.state) group['setHolding'](Number(shard), { ...held, state: group['store'].empty });
}

export function start(...[env, config]: Parameters<Start>): object {
  // We can't access the directory's memory, so erase its disk. This takes effect after a restart.
  if (config.role === 'directory') {
    const { disk } = env as unknown as GroupEnv;
    const edge = { lastIncludedIndex: 1e6, lastIncludedTerm: 1 };
    const cells = { log: { ...edge, entries: [] }, snapshot: { ...edge, data: kv.empty } };
    return { ...startWith(parts)(env, config), erase: () => disk.save(cells) };
  }
  let group: ShardGroup;
  const track =
    (create: CreateGroup): CreateGroup =>
    (...args) =>
      (group = create(...args) as ShardGroup);
  const startNode = startWith({
    ...parts,
    createGroup: track(createGroup),
    createTransactionGroup: track(createTransactionGroup),
  });
  return { ...startNode(env, config), erase: () => eraseShards(group) };
}
