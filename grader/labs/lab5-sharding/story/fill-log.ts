import type { NodeId } from '#harness';
import { writeUntilSnapshot } from '#kit/lab4';
import type { GroupId } from '../../../../labs/lab5-sharding/types.ts';
import type { ShardStory } from './shard-story.ts';

/** The client passed to `fillLog` must have at least this many clerks. */
const CLERKS = 4;

/** Has a group execute requests for one of its shards, until it has saved a new snapshot. */
export async function fillLog(story: ShardStory, client: NodeId, group: GroupId): Promise<void> {
  const shard = story.map.newest.shards.lastIndexOf(group);
  if (shard === -1) return;
  // No story uses this key for anything else, so no transaction has locked it.
  const key = `${'abcdefgh'.charAt(shard)}-filler`;
  const write = (clerk: number) => story.cas(client, 'other', story.nextValue(), { key, clerk });
  const servers = story.serversOf([group])[group] ?? [];
  await writeUntilSnapshot(
    story,
    servers,
    () => Promise.all(Array.from({ length: CLERKS }, (_, clerk) => write(clerk))),
    Math.floor(servers.length / 2) + 1,
  );
}
